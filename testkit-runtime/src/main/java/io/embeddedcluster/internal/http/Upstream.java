package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** The connection from the link to the stub. A stub closes it if a fault holds a request for long, so the next bytes open a new connection. */
final class Upstream {

    private final Function<StreamHandler, Stream> connect;
    private final StreamHandler handler;
    private final WaitingBytes early = new WaitingBytes();
    private Optional<Stream> stream = Optional.empty();
    private boolean isOpen;

    Upstream(Function<StreamHandler, Stream> connect, StreamHandler handler) {
        this.connect = connect;
        this.handler = handler;
    }

    void open() {
        stream = stream.or(() -> Optional.of(connect.apply(new Events())));
    }

    void send(ByteBuffer bytes) {
        open();
        if (isOpen) {
            stream.orElseThrow().send(bytes);
        } else {
            early.add(bytes);
        }
    }

    boolean isWritable() {
        return isOpen && stream.orElseThrow().isWritable();
    }

    void reading(boolean isEnabled) {
        stream.filter(any -> isOpen).ifPresent(open -> open.reading(isEnabled));
    }

    void close() {
        stream.ifPresent(Stream::close);
        forget();
    }

    private void forget() {
        stream = Optional.empty();
        isOpen = false;
        ByteBuffer unusedIsLost = early.takeAll();
    }

    private final class Events implements StreamHandler {

        @Override
        public void onOpen() {
            isOpen = true;
            if (early.sizeBytes() > 0) {
                send(early.takeAll());
            }
            handler.onWritable();
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            handler.onBytes(bytes);
        }

        @Override
        public void onWritable() {
            handler.onWritable();
        }

        @Override
        public void onClosed(String reason) {
            forget();
            handler.onClosed(reason);
        }

        @Override
        public void onFailed(String reason) {
            forget();
            handler.onFailed(reason);
        }
    }
}
