package io.embeddedcluster.jms.internal.bridge;

import java.util.concurrent.Future;

/**
 * The lock that decides which broker of a replicated pair is active, as one broker sees it. Each question goes over a link. A result fails
 * if the lock does not answer in time, and by then the broker has lost the lock and its clients. A killed broker gets no results.
 *
 * <p>Threading: any thread of the broker; no method blocks.
 */
public interface PairLock {

    /** Takes the lock if it is free, and returns whether this broker holds it. */
    Future<Boolean> tryLock();

    /** {@return whether this broker holds the lock at this moment} */
    boolean isHeld();

    /** Frees the lock if this broker holds it. */
    void unlock();

    /** {@return the number that says which broker has the newest data} */
    Future<Long> sequence();

    /** Sets the {@link #sequence}, and returns whether this has succeeded. Only the holder of the lock can set it. */
    Future<Boolean> setSequence(long value);

    /** Sets the listener that runs when this broker loses the lock without an {@link #unlock}. The listener must not block. */
    void whenLost(Runnable listener);
}
