package io.embeddedcluster.rocketmq.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.Buffers;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the bytes of one connection into frames. It copies only a frame that spans several arrivals.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_Remoting.md Remoting: Protocol Design and Code
 */
public final class FrameReader {

    /**
     * The size of one request, including its length field. As in RocketMQ, a node closes the connection of a client that sends a
     * larger request.
     */
    @Limit("RocketMQ")
    private static final int MOST_BYTES = 16 << 20;

    private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
    private final List<ByteBuffer> pieces = new ArrayList<>();
    private int missingBytes;

    /**
     * Takes bytes from the buffer until a frame is complete, and returns this frame. Returns null if the bytes end first.
     *
     * @throws MalformedFrameException if the bytes are no frame; the reader is of no use then
     */
    public @Nullable Frame next(ByteBuffer bytes) {
        while (length.hasRemaining()) {
            if (!bytes.hasRemaining()) {
                return null;
            }
            if (!length.put(bytes.get()).hasRemaining()) {
                missingBytes = checked(length.getInt(0));
            }
        }
        int count = Math.min(missingBytes, bytes.remaining());
        pieces.add(bytes.slice(bytes.position(), count));
        bytes.position(bytes.position() + count);
        missingBytes -= count;
        if (missingBytes > 0) {
            return null;
        }
        ByteBuffer frame = Buffers.joined(pieces.toArray(ByteBuffer[]::new));
        pieces.clear();
        length.clear();
        return decode(frame);
    }

    // Reference rocketmq#brokers-and-routes: a malformed frame within the first 16 bytes of a connection | the node
    // closes the connection when 16 bytes have arrived | the node closes it at once
    private static int checked(int lengthBytes) {
        if (lengthBytes < Integer.BYTES || lengthBytes > MOST_BYTES - Integer.BYTES) {
            throw new MalformedFrameException("the length of a frame is " + lengthBytes + " (expected: 4 to "
                    + (MOST_BYTES - Integer.BYTES) + ")");
        }
        return lengthBytes;
    }

    private static Frame decode(ByteBuffer frame) {
        int form = frame.get(0);
        int headerBytes = frame.getInt() & 0xFFFFFF;
        if (headerBytes > frame.remaining() || form < 0 || form > 1) {
            throw new MalformedFrameException(
                    "a header of form " + form + " has " + headerBytes + " of " + frame.remaining() + " bytes");
        }
        ByteBuffer header = frame.slice(Integer.BYTES, headerBytes);
        ByteBuffer body = frame.position(Integer.BYTES + headerBytes).slice();
        try {
            return form == 0 ? JsonHeader.read(header, body) : BinaryHeader.read(header, body);
        } catch (IOException
                | IllegalStateException
                | NumberFormatException
                | IndexOutOfBoundsException
                | BufferUnderflowException malformed) {
            throw new MalformedFrameException("the header of a frame is malformed: "
                    + malformed.getClass().getSimpleName());
        }
    }
}
