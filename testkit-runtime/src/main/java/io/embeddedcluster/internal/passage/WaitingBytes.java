package io.embeddedcluster.internal.passage;

import java.nio.ByteBuffer;

/** The bytes of one direction of a connection that have arrived, and have not passed yet. It changes no byte. Threading: one thread. */
public class WaitingBytes {

    private static final int MOST_DOUBLED_BYTES = 4 << 20;

    private ByteBuffer bytes = ByteBuffer.allocate(0);

    /** Appends bytes, which the caller must not modify afterwards. */
    public final void add(ByteBuffer more) {
        int countBytes = more.remaining();
        if (!bytes.hasRemaining()) {
            bytes = more.slice();
            return;
        }
        if (bytes.capacity() - bytes.limit() < countBytes) {
            bytes = ByteBuffer.allocate(bytes.remaining() + countBytes + reserveBytes())
                    .put(bytes)
                    .flip();
        }
        int end = bytes.limit();
        bytes.limit(end + countBytes).put(end, more, more.position(), countBytes);
    }

    /** A large buffer grows by a quarter, because the heap must hold the old buffer and the new buffer at the same time. */
    private int reserveBytes() {
        return Math.max(Math.min(bytes.remaining(), MOST_DOUBLED_BYTES), bytes.remaining() / 4);
    }

    /** {@return how many bytes wait} */
    public final int sizeBytes() {
        return bytes.remaining();
    }

    /** {@return all bytes, which stay here} */
    public final ByteBuffer waiting() {
        return bytes.slice();
    }

    /** Removes and returns the first bytes. */
    public final ByteBuffer take(int countBytes) {
        ByteBuffer first = bytes.slice(bytes.position(), countBytes);
        bytes.position(bytes.position() + countBytes);
        return first;
    }

    /** Removes and returns all bytes. */
    public final ByteBuffer takeAll() {
        return take(sizeBytes());
    }
}
