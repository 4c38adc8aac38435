package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection that a node passes on. All bytes that arrive here leave at the other end, no faster than the other end takes them.
 */
public final class JoinedStreams implements StreamHandler {

    private @Nullable Stream stream;
    private @Nullable JoinedStreams other;
    private final Runnable whenReceived;
    private long receivedBytes;

    /** Bytes that the other end has received before this end was open. */
    private ByteBuffer earlyBytes = ByteBuffer.allocate(0);

    private JoinedStreams(Runnable whenReceived) {
        this.whenReceived = whenReceived;
    }

    /**
     * Joins an accepted stream with a new one.
     *
     * @param connect opens the new stream with this handler
     * @return the handler of the accepted stream
     */
    public static JoinedStreams join(Stream accepted, Function<StreamHandler, Stream> connect) {
        return join(accepted, connect, () -> {});
    }

    /**
     * As above.
     *
     * @param whenReceived runs each time when data arrives on the new stream
     */
    public static JoinedStreams join(Stream accepted, Function<StreamHandler, Stream> connect, Runnable whenReceived) {
        JoinedStreams near = new JoinedStreams(() -> {});
        JoinedStreams far = new JoinedStreams(whenReceived);
        near.stream = accepted;
        near.other = far;
        far.other = near;
        accepted.reading(false); // until the other stream is open
        far.stream = connect.apply(far);
        return near;
    }

    /**
     * Returns a handler that joins an accepted stream with a new one when its first bytes arrive.
     *
     * @param connect gets the first bytes, and returns the function that opens the new stream
     */
    public static StreamHandler joinByFirstBytes(
            Stream accepted, Function<ByteBuffer, Function<StreamHandler, Stream>> connect) {
        return new StreamHandler() {
            private @Nullable JoinedStreams joined;

            @Override
            public void onBytes(ByteBuffer bytes) {
                if (joined == null) {
                    joined = join(accepted, connect.apply(bytes));
                    joined.other().earlyBytes = bytes;
                } else {
                    joined.onBytes(bytes);
                }
            }

            @Override
            public void onWritable() {
                Optional.ofNullable(joined).ifPresent(JoinedStreams::onWritable);
            }

            @Override
            public void onClosed(String reason) {
                Optional.ofNullable(joined).ifPresent(end -> end.onClosed(reason));
            }

            @Override
            public void onReset(String reason) {
                Optional.ofNullable(joined).ifPresent(end -> end.onReset(reason));
            }
        };
    }

    /** {@return whether this end is open} */
    public boolean isOpen() {
        return stream != null && stream.isOpen();
    }

    /** {@return how many bytes have arrived at this end} */
    public long receivedBytes() {
        return receivedBytes;
    }

    /** {@return the other end} */
    public JoinedStreams other() {
        return Objects.requireNonNull(other);
    }

    /** Resets the connection at both ends. */
    public void reset() {
        if (stream != null) {
            stream.reset();
        }
        otherStream().reset();
    }

    private Stream otherStream() {
        if (other == null || other.stream == null) {
            throw new IllegalStateException("a joined stream got an event before it was joined");
        }
        return other.stream;
    }

    @Override
    public void onOpen() {
        if (stream != null && earlyBytes.hasRemaining()) {
            stream.send(earlyBytes);
        }
        otherStream().reading(true);
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        whenReceived.run();
        receivedBytes += bytes.remaining();
        otherStream().send(bytes);
        if (stream != null && !otherStream().isWritable()) {
            stream.reading(false);
        }
    }

    @Override
    public void onWritable() {
        otherStream().reading(true);
    }

    @Override
    public void onClosed(String reason) {
        otherStream().close();
    }

    @Override
    public void onReset(String reason) {
        otherStream().reset();
    }
}
