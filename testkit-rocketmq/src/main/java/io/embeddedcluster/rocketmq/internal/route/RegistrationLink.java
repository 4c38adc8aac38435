package io.embeddedcluster.rocketmq.internal.route;

import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.FrameReader;
import io.embeddedcluster.rocketmq.internal.wire.MalformedFrameException;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** One end of the link between a broker and a name server. A damaged frame ends it. */
abstract class RegistrationLink implements StreamHandler {

    private final FrameReader reader = new FrameReader();

    abstract Stream stream();

    abstract void onFrame(Frame frame);

    @Override
    public final void onBytes(ByteBuffer bytes) {
        ByteBuffer rest = bytes.slice();
        try {
            while (rest.hasRemaining()) {
                Optional.ofNullable(reader.next(rest)).ifPresent(this::onFrame);
            }
        } catch (MalformedFrameException | RequestException damaged) {
            end("damaged");
        }
    }

    final void end(String reason) {
        stream().reset();
        onClosed(reason);
    }
}
