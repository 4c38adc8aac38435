package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** The bytes that have arrived on a stream and are not used yet. It copies only the bytes of a piece that spans several arrivals. */
public final class ByteQueue {

    private final Deque<ByteBuffer> arrivals = new ArrayDeque<>();
    private long sizeBytes;

    /** Adds the remaining bytes of a buffer that no code modifies afterwards. */
    public void add(ByteBuffer bytes) {
        if (bytes.hasRemaining()) {
            arrivals.add(bytes.slice());
            sizeBytes += bytes.remaining();
        }
    }

    /** {@return how many bytes wait} */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** {@return the next bytes, which must have arrived} */
    public ByteBuffer take(int count) {
        sizeBytes -= count;
        if (count > 0 && arrivals.getFirst().remaining() >= count) {
            return part(count);
        }
        ByteBuffer joined = ByteBuffer.allocate(count);
        while (joined.hasRemaining()) {
            joined.put(part(Math.min(joined.remaining(), arrivals.getFirst().remaining())));
        }
        return joined.flip();
    }

    private ByteBuffer part(int count) {
        ByteBuffer first = arrivals.getFirst();
        ByteBuffer part = first.slice(first.position(), count);
        if (!first.position(first.position() + count).hasRemaining()) {
            arrivals.removeFirst();
        }
        return part;
    }
}
