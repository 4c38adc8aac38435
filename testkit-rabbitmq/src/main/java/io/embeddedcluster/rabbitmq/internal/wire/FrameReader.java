package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Cuts the bytes of a client into frames. */
public final class FrameReader {

    private final ByteQueue bytes;
    private @Nullable ByteBuffer head;

    /** Reads from these bytes, which have no protocol header any more. */
    public FrameReader(ByteQueue bytes) {
        this.bytes = bytes;
    }

    /**
     * Returns the next frame, or null if it has not arrived as a whole.
     *
     * @throws AmqpException if the frame is too large or has no end. Then the later bytes have no meaning
     */
    public @Nullable Frame next(int frameMaxBytes) {
        if (head == null && bytes.sizeBytes() >= Frame.HEAD_BYTES) {
            head = bytes.take(Frame.HEAD_BYTES);
        }
        if (head == null) {
            return null;
        }
        int type = Byte.toUnsignedInt(head.get(0));
        int channel = Short.toUnsignedInt(head.getShort(1));
        long sizeBytes = Integer.toUnsignedLong(head.getInt(3));
        // RabbitMQ takes a payload of the whole limit, because some clients forget the bytes around the
        // payload.
        if (sizeBytes > frameMaxBytes) {
            throw new Frame(type, channel, ByteBuffer.allocate(0))
                    .broken("{frame_too_large," + sizeBytes + "," + (frameMaxBytes - Frame.OVERHEAD_BYTES) + "}");
        }
        if (bytes.sizeBytes() <= sizeBytes) {
            return null;
        }
        head = null;
        Frame frame = new Frame(type, channel, bytes.take((int) sizeBytes));
        int end = Byte.toUnsignedInt(bytes.take(1).get());
        if (end != Frame.END) {
            throw frame.broken("{invalid_frame_end_marker," + end + "}");
        }
        return frame;
    }
}
