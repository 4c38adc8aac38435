package io.embeddedcluster.internal.host.live;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * A fault in which the network forgets open connections. It loses all their packets. After its end, it answers them with a reset.
 *
 * <p>Threading: {@link #strike} on the event loop of the stream, one call at a time; the other methods on any thread.
 */
public final class Forgetting {

    /** The end of a connection that gets a reset at once. */
    public enum Reset {
        NONE,
        NODE,
        PEER
    }

    private final double share;
    private final RandomGenerator random;
    private final AtomicLong connectionCount = new AtomicLong();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** @param share the probability that a connection is forgotten */
    public Forgetting(double share, RandomGenerator random) {
        this.share = share;
        this.random = random;
    }

    /** Forgets a connection, unless TCP is still opening it: it would try again, and succeed. */
    public void strike(LiveStream stream, Reset reset) {
        if (!stream.isEstablished() || random.nextDouble() >= share) {
            return;
        }
        connectionCount.incrementAndGet();
        stream.sending().forget(ended::thenRun);
        stream.receiving().forget(ended::thenRun);
        if (reset != Reset.NONE) {
            (reset == Reset.NODE ? stream.sending() : stream.receiving()).resetSender();
        }
    }

    /** {@return how many connections were forgotten} */
    public long connectionCount() {
        return connectionCount.get();
    }

    /** Begins to answer with resets. */
    public void end() {
        ended.complete(true);
    }
}
