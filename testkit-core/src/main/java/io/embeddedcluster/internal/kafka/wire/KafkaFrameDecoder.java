package io.embeddedcluster.internal.kafka.wire;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of bytes into frames. A frame has four bytes with its length, and then this number of bytes.
 *
 * <p>If a frame arrives in one piece, it is returned without a copy. Otherwise its pieces are kept until the frame is complete, and are
 * then joined. So an announced length alone needs no memory. For a long frame, the owner of the stream may allow a buffer of the frame's
 * length before all bytes have arrived.
 *
 * <pre>{@code
 * decoder.add(bytes);
 * for (var frame = decoder.next(); frame.isPresent(); frame = decoder.next()) { … }
 * }</pre>
 *
 * <p>Threading: one thread.
 *
 * @spec https://kafka.apache.org/protocol.html#protocol_common Kafka protocol guide, requests and responses
 */
public final class KafkaFrameDecoder {

    // Reference kafka#logs-and-memory: If a request is larger than a quarter of the heap, our broker closes the
    // connection.
    /** The default maximum length of a frame, in bytes: Kafka's {@code socket.request.max.bytes}. */
    public static final int DEFAULT_MAX_FRAME_BYTES = 100 << 20;

    /** A frame with more bytes than this is a long frame. */
    public static final int LONG_FRAME_BYTES = 1 << 20;

    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final int MAX_LIMIT = Integer.MAX_VALUE - 1024;

    private final int maxFrameBytes;
    private final IntPredicate grantsBuffer;
    private final ArrayDeque<ByteBuffer> arrived = new ArrayDeque<>();
    private long arrivedBytes;

    /** The buffer of the long frame that is arriving, without its length. Its position is the next byte to write. */
    private @Nullable ByteBuffer longFrame;

    /**
     * Creates a decoder for a new stream that never allows a buffer for a long frame.
     *
     * @param maxFrameBytes the maximum length of a frame, in bytes, without the length field
     */
    public KafkaFrameDecoder(int maxFrameBytes) {
        this(maxFrameBytes, length -> false);
    }

    /**
     * Creates a decoder for a new stream.
     *
     * @param maxFrameBytes the maximum length of a frame, in bytes, without the length field
     * @param grantsBuffer returns whether to allocate a buffer for a long frame of this length; called at each {@link #next} until it
     *     returns true
     */
    public KafkaFrameDecoder(int maxFrameBytes, IntPredicate grantsBuffer) {
        if (maxFrameBytes < 0 || maxFrameBytes > MAX_LIMIT) {
            throw new IllegalArgumentException(
                    "limit of " + maxFrameBytes + " bytes (expected: 0 to " + MAX_LIMIT + ")");
        }
        this.maxFrameBytes = maxFrameBytes;
        this.grantsBuffer = grantsBuffer;
    }

    /** Adds bytes that have arrived. They may begin and end anywhere in a frame. The returned frames may share them. */
    public void add(ByteBuffer bytes) {
        if (bytes.hasRemaining()) {
            arrived.add(bytes.slice());
            arrivedBytes += bytes.remaining();
        }
    }

    /**
     * Returns the next frame, without its length; empty if it is not complete.
     *
     * @throws WireFormatException if its length is negative or above the limit. The rest of the stream cannot be read.
     */
    public Optional<ByteBuffer> next() {
        return next(maxFrameBytes);
    }

    /** As above, with another limit for this frame, in bytes. */
    public Optional<ByteBuffer> next(int limitBytes) {
        if (longFrame != null) {
            return collect(longFrame);
        }
        if (arrivedBytes < LENGTH_BYTES) {
            return Optional.empty();
        }
        int length = checkedLength(peekLength(), limitBytes);
        if (arrivedBytes - LENGTH_BYTES >= length) {
            advance(arrived.getFirst(), LENGTH_BYTES);
            return Optional.of(take(length));
        }
        if (length > LONG_FRAME_BYTES && grantsBuffer.test(length)) {
            advance(arrived.getFirst(), LENGTH_BYTES);
            longFrame = ByteBuffer.allocate(length);
            return collect(longFrame);
        }
        return Optional.empty();
    }

    /** {@return how many bytes have arrived that are not in a returned frame} */
    public long waitingBytes() {
        return arrivedBytes;
    }

    /** {@return whether a frame has arrived only in part} The caller must ask this only after {@link #next} has returned empty. */
    public boolean isWithinFrame() {
        return longFrame != null || arrivedBytes > 0;
    }

    private Optional<ByteBuffer> collect(ByteBuffer frame) {
        move((int) Math.min(arrivedBytes, frame.remaining()), frame);
        if (frame.hasRemaining()) {
            return Optional.empty();
        }
        longFrame = null;
        return Optional.of(frame.flip());
    }

    /** Afterwards, the first piece has the whole length field. */
    private int peekLength() {
        ByteBuffer first = arrived.getFirst();
        if (first.remaining() < LENGTH_BYTES) {
            first = take(LENGTH_BYTES);
            arrived.addFirst(first);
            arrivedBytes += LENGTH_BYTES;
        }
        return first.getInt(first.position());
    }

    private static int checkedLength(int length, int limitBytes) {
        if (length < 0 || length > limitBytes) {
            throw new WireFormatException(
                    0, "frame length", "frame of " + length + " bytes (expected: 0 to " + limitBytes + ")");
        }
        return length;
    }

    /** Removes bytes from those that have arrived. Shares them if they are in one piece, else copies them. */
    private ByteBuffer take(int count) {
        ByteBuffer first = arrived.peekFirst();
        if (first != null && first.remaining() >= count) {
            ByteBuffer taken = first.slice(first.position(), count);
            advance(first, count);
            return taken;
        }
        ByteBuffer joined = ByteBuffer.allocate(count);
        move(count, joined);
        return joined.flip();
    }

    private void move(int count, ByteBuffer target) {
        int left = count;
        while (left > 0) {
            ByteBuffer first = arrived.getFirst();
            int part = Math.min(left, first.remaining());
            target.put(first.slice(first.position(), part));
            advance(first, part);
            left -= part;
        }
    }

    private void advance(ByteBuffer first, int count) {
        first.position(first.position() + count);
        arrivedBytes -= count;
        if (!first.hasRemaining()) {
            arrived.removeFirst();
        }
    }
}
