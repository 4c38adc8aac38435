package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Limits the memory for long requests of all connections of a broker. Together, they may use as much memory as one request of the maximum
 * length. If a request does not fit, its connection waits until earlier connections have got their memory.
 *
 * <p>Kafka has the same limit only if {@code queued.max.request.bytes} is set. Requests that are not {@linkplain
 * KafkaFrameDecoder#LONG_FRAME_BYTES long} are not limited.
 *
 * <p>Threading: the broker's event loop.
 */
public final class RequestMemory {

    private final LinkedHashSet<Share> waiting = new LinkedHashSet<>();
    // Reference kafka#logs-and-memory: To protect the heap, our broker limits requests that are larger than 1 MiB: it
    // reads at most 100 MiB of them at once. Further large requests wait.
    private long freeBytes = KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES;

    /**
     * Returns the share of a new connection.
     *
     * @param whenAvailable runs when a connection that had to wait can try again
     */
    Share share(Runnable whenAvailable) {
        return new Share(whenAvailable);
    }

    /** The memory of one connection, for one request at a time. */
    final class Share {

        private final Runnable whenAvailable;
        private int takenBytes;

        private Share(Runnable whenAvailable) {
            this.whenAvailable = whenAvailable;
        }

        /** Takes memory for a request. If there is not enough, returns false, and the connection waits. */
        boolean take(int bytes) {
            waiting.add(this);
            // A request that is longer than all the memory needs all of it.
            int needed = Math.min(bytes, KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES);
            if (needed > freeBytes || waiting.iterator().next() != this) {
                return false;
            }
            waiting.remove(this);
            freeBytes -= needed;
            takenBytes = needed;
            return true;
        }

        /** Returns the memory, or stops waiting for it. */
        void release() {
            if (waiting.remove(this) || takenBytes > 0) {
                freeBytes += takenBytes;
                takenBytes = 0;
                List.copyOf(waiting).forEach(share -> share.whenAvailable.run());
            }
        }
    }
}
