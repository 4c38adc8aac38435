package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.rabbitmq.internal.wire.ByteQueue;
import io.embeddedcluster.rabbitmq.internal.wire.Frame;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Cuts one direction of a connection into frames, and changes no byte. After a head that no frame of AMQP 0-9-1 has, all bytes pass as they come.
 * So the real node decides about malformed frames and other protocols.
 */
final class FrameCutter {

    private static final Set<Integer> TYPES = Set.of(Frame.METHOD, Frame.HEADER, Frame.BODY, Frame.HEARTBEAT);

    /** No setting of the testkit allows a larger frame. */
    private static final int MOST_FRAME_BYTES = 128 << 20;

    private final ByteQueue bytes = new ByteQueue();
    private int greetingBytes;
    private long frameMaxBytes = MOST_FRAME_BYTES;
    private ByteBuffer head = ByteBuffer.allocate(0);
    private boolean cuts = true;

    /** @param greetingBytes the length of the protocol header before the first frame */
    FrameCutter(int greetingBytes) {
        this.greetingBytes = greetingBytes;
    }

    void add(ByteBuffer more) {
        bytes.add(more);
    }

    long waitingBytes() {
        return bytes.sizeBytes();
    }

    /** Sets the size above which the real node refuses a frame without waiting for its payload. */
    void limitFrames(long sizeBytes) {
        frameMaxBytes = Math.min(sizeBytes, MOST_FRAME_BYTES);
    }

    boolean cuts() {
        return cuts;
    }

    /** Lets all further bytes pass as they come, also the beginning of a frame. */
    void stopCutting() {
        cuts = false;
    }

    /** {@return the next frame; null if it is not complete} */
    @Nullable
    RawFrame next() {
        if (!cuts) {
            ByteBuffer part = head.hasRemaining() ? takeHead() : bytes.take((int) bytes.sizeBytes());
            return part.hasRemaining() ? RawFrame.unreadable(part) : null;
        }
        if (greetingBytes > 0) {
            return greeting();
        }
        if (!head.hasRemaining()) {
            if (bytes.sizeBytes() < Frame.HEAD_BYTES) {
                return null;
            }
            head = bytes.take(Frame.HEAD_BYTES);
        }
        long sizeBytes = Integer.toUnsignedLong(head.getInt(3));
        if (sizeBytes > frameMaxBytes || !TYPES.contains((int) head.get(0))) {
            stopCutting();
            return next();
        }
        return bytes.sizeBytes() > sizeBytes ? new RawFrame(takeHead(), bytes.take((int) sizeBytes + 1)) : null;
    }

    private @Nullable RawFrame greeting() {
        int count = (int) Math.min(greetingBytes, bytes.sizeBytes());
        greetingBytes -= count;
        return count == 0 ? null : RawFrame.unreadable(bytes.take(count));
    }

    private ByteBuffer takeHead() {
        ByteBuffer taken = head;
        head = ByteBuffer.allocate(0);
        return taken;
    }
}
