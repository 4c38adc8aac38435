package io.embeddedcluster.internal.zookeeper.wire;

import io.embeddedcluster.internal.config.Limit;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of bytes into frames. A frame is a length in four bytes, big-endian, and then that many bytes.
 *
 * <p>The decoder only keeps bytes that have arrived, so a large length alone needs no memory.
 */
public final class FrameDecoder {

    /**
     * The size of one request. The config {@code jute.maxbuffer} changes the limit, up to an eighth of the heap. If a request is
     * larger, the server closes the connection, as ZooKeeper does. The client's session stays alive.
     */
    @Limit("ZooKeeper")
    public static final int DEFAULT_LIMIT_BYTES = 0xfffff;

    private static final int LENGTH_BYTES = Integer.BYTES;

    private final int limitBytes;
    private final Deque<ByteBuffer> pieces = new ArrayDeque<>();
    private long available;

    /** Creates a decoder that refuses frames longer than {@code limitBytes}. */
    public FrameDecoder(int limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Adds bytes that have arrived. They must not be modified afterwards. */
    public void add(ByteBuffer bytes) {
        if (bytes.hasRemaining()) {
            pieces.add(bytes.slice());
            available += bytes.remaining();
        }
    }

    /** {@return the number of bytes that have arrived and do not belong to a returned frame} */
    public long availableBytes() {
        return available;
    }

    /** {@return the next four bytes without consuming them, or null if fewer have arrived} */
    public @Nullable Integer peekInt() {
        if (available < LENGTH_BYTES) {
            return null;
        }
        ByteBuffer first = pieces.getFirst();
        if (first.remaining() < LENGTH_BYTES) {
            first = take(LENGTH_BYTES);
            pieces.addFirst(first);
            available += LENGTH_BYTES;
        }
        return first.getInt(first.position());
    }

    /** {@return the next {@code length} bytes without consuming them, or null if fewer have arrived} */
    public @Nullable ByteBuffer peek(int length) {
        if (available < length) {
            return null;
        }
        ByteBuffer bytes = take(length);
        pieces.addFirst(bytes.slice());
        available += length;
        return bytes;
    }

    /**
     * Returns the next frame without its length, or null if it is incomplete.
     *
     * @throws JuteFormatException if the length is negative or above the limit
     */
    public @Nullable ByteBuffer next() {
        Integer length = peekInt();
        if (length == null) {
            return null;
        }
        if (length < 0 || length > limitBytes) {
            throw new JuteFormatException("frame length " + length + " is not within 0.." + limitBytes);
        }
        if (available < LENGTH_BYTES + (long) length) {
            return null;
        }
        take(LENGTH_BYTES);
        return take(length);
    }

    /** {@return whether a frame has arrived only in part} */
    public boolean isWithinFrame() {
        Integer length = peekInt();
        return length == null ? available > 0 : available < LENGTH_BYTES + (long) length;
    }

    private ByteBuffer take(int length) {
        available -= length;
        if (length == 0) {
            return ByteBuffer.allocate(0);
        }
        ByteBuffer first = pieces.getFirst();
        if (first.remaining() >= length) {
            ByteBuffer taken = first.slice(first.position(), length);
            advance(first, length);
            return taken;
        }
        ByteBuffer joined = ByteBuffer.allocate(length);
        while (joined.hasRemaining()) {
            ByteBuffer piece = pieces.getFirst();
            int part = Math.min(piece.remaining(), joined.remaining());
            joined.put(piece.slice(piece.position(), part));
            advance(piece, part);
        }
        return joined.flip();
    }

    private void advance(ByteBuffer piece, int bytes) {
        piece.position(piece.position() + bytes);
        if (!piece.hasRemaining()) {
            pieces.removeFirst();
        }
    }
}
