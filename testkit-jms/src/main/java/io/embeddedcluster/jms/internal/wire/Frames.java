package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Cuts the bytes of one direction into frames. */
final class Frames extends WaitingBytes {

    /**
     * The size of one frame that the testkit's proxy in front of a broker can decode. The limit is an eighth of the
     * heap if that is less. After a larger frame, the proxy only forwards the bytes of this connection, so faults can
     * no longer hit individual requests.
     */
    @Limit("JMS")
    private static final int MOST_FRAME_BYTES = 128 << 20;

    private final boolean isOfClient;

    Frames(boolean isOfClient) {
        this.isOfClient = isOfClient;
    }

    /** Runs a step that reads frames, and returns the reason if they are malformed. */
    static Optional<String> read(Runnable step) {
        try {
            step.run();
            return Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.of(String.valueOf(malformed.getMessage()));
        } catch (BufferUnderflowException | IndexOutOfBoundsException truncated) {
            return Optional.of("a frame ends too early");
        }
    }

    /** {@return the next bytes of a frame, behind which its position then is} */
    static ByteBuffer take(ByteBuffer frame, int countBytes) {
        ByteBuffer part = frame.slice(frame.position(), countBytes);
        frame.position(frame.position() + countBytes);
        return part;
    }

    /** {@return the next bytes of a frame as UTF-8} */
    static String text(ByteBuffer frame, int countBytes) {
        return StandardCharsets.UTF_8.decode(take(frame, countBytes)).toString();
    }

    /** {@return the size of a frame that begins with the size of its rest, as {@link Protocol#frameBytes} does} */
    static long withSizePrefix(ByteBuffer waiting) {
        return waiting.remaining() < Integer.BYTES ? 0 : Integer.BYTES + Integer.toUnsignedLong(waiting.getInt(0));
    }

    /** {@return the next frame, which stays here until {@link #take(int)}; null if it is not complete} */
    @Nullable
    ByteBuffer peek(Protocol protocol) {
        ByteBuffer bytes = waiting();
        long sizeBytes = bytes.hasRemaining() ? protocol.frameBytes(waiting(), isOfClient) : 0;
        int mostBytes = HeapShare.limit(MOST_FRAME_BYTES);
        if (sizeBytes < 0 || sizeBytes > mostBytes || (sizeBytes == 0 && bytes.remaining() > mostBytes)) {
            throw new IllegalArgumentException("a frame is larger than " + mostBytes + " bytes");
        }
        return sizeBytes == 0 || sizeBytes > bytes.remaining() ? null : bytes.slice(bytes.position(), (int) sizeBytes);
    }
}
