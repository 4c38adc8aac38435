package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;

/** Stands in front of one end of {@link JoinedStreams}, so that a subclass can change or hold back data. A reset stays a reset. */
public class ForwardingHandler implements StreamHandler {

    private final StreamHandler next;

    /** Makes a handler that passes each event on. */
    public ForwardingHandler(StreamHandler next) {
        this.next = next;
    }

    @Override
    public void onOpen() {
        next.onOpen();
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        next.onBytes(bytes);
    }

    @Override
    public final void onWritable() {
        next.onWritable();
    }

    @Override
    public final void onClosed(String reason) {
        whenEnded(() -> next.onClosed(reason));
    }

    @Override
    public final void onFailed(String reason) {
        whenEnded(() -> next.onReset(reason));
    }

    /** Passes the end of the stream on. */
    protected void whenEnded(Runnable passing) {
        passing.run();
    }
}
