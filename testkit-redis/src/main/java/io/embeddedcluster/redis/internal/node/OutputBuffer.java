package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Stream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Keeps the bytes for a client that does not read, so that the server knows how many bytes wait. */
final class OutputBuffer {

    /** So many bytes go to a stream that is not writable. They stand for the data on the way, so a slow link still carries much. */
    private static final int WINDOW_BYTES = 1 << 20;

    private final Stream stream;
    private final Deque<ByteBuffer> waiting = new ArrayDeque<>(0);
    private long waitingBytes;
    private long bytesOnTheWay;

    OutputBuffer(Stream stream) {
        this.stream = stream;
    }

    void add(ByteBuffer bytes) {
        waiting.add(bytes);
        waitingBytes += bytes.remaining();
        send();
    }

    /** Sends as much as the stream takes. */
    void send() {
        while (!waiting.isEmpty()) {
            bytesOnTheWay = stream.isWritable() ? 0 : bytesOnTheWay;
            if (bytesOnTheWay >= WINDOW_BYTES) {
                return;
            }
            ByteBuffer next = waiting.remove();
            waitingBytes -= next.remaining();
            bytesOnTheWay += next.remaining();
            stream.send(next);
        }
    }

    long bytes() {
        return waitingBytes;
    }

    /** Sends all bytes, and closes the stream. */
    void close() {
        List<ByteBuffer> last = List.copyOf(waiting);
        discard();
        last.forEach(stream::send);
        stream.close();
    }

    void discard() {
        waiting.clear();
        waitingBytes = 0;
    }
}
