package io.embeddedcluster.redis.internal.replication;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

// Reference redis#memory: Our master keeps its replication backlog for ever.
/** The last part of the stream, for replicas that were away for a short time. */
final class Backlog {

    private final ArrayDeque<ByteBuffer> pieces = new ArrayDeque<>();
    private long firstOffset;
    private long length;

    /** @param offset of the first byte that will be added */
    Backlog(long offset) {
        this.firstOffset = offset;
    }

    /**
     * Adds the next bytes, and drops the oldest ones.
     *
     * @param size how many bytes stay at least
     */
    void add(ByteBuffer bytes, long size) {
        pieces.add(bytes);
        length += bytes.remaining();
        while (length - pieces.element().remaining() > size) {
            int dropped = pieces.remove().remaining();
            length -= dropped;
            firstOffset += dropped;
        }
    }

    /** {@return the offset of the oldest byte} */
    long firstOffset() {
        return firstOffset;
    }

    /** {@return the number of bytes} */
    long length() {
        return length;
    }

    /** {@return whether a replica can continue with the byte at this offset} */
    boolean reachesTo(long offset) {
        return offset >= firstOffset && offset <= firstOffset + length;
    }

    /** {@return the bytes from this offset on} */
    ByteBuffer[] from(long offset) {
        List<ByteBuffer> found = new ArrayList<>();
        long start = firstOffset;
        for (ByteBuffer piece : pieces) {
            long end = start + piece.remaining();
            if (end > offset) {
                int skipped = (int) Math.max(0, offset - start);
                found.add(piece.slice(piece.position() + skipped, piece.remaining() - skipped));
            }
            start = end;
        }
        return found.toArray(ByteBuffer[]::new);
    }
}
