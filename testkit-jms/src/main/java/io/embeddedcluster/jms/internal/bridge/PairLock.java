package io.embeddedcluster.jms.internal.bridge;

import java.io.IOException;

/**
 * The lock that decides which broker of a replicated pair is active, as one broker sees it. Each call goes over a link.
 *
 * <p>Threading: any thread of the broker. The methods block, and throw {@code IOException} if the lock does not answer in time.
 */
public interface PairLock {

    /** Takes the lock if it is free, and returns whether this broker holds it. */
    boolean tryLock() throws IOException;

    /** {@return whether this broker holds the lock} */
    boolean isHeld() throws IOException;

    /** Frees the lock if this broker holds it. */
    void unlock() throws IOException;

    /** {@return the number that says which broker has the newest data} */
    long sequence() throws IOException;

    /** Sets the {@link #sequence}. */
    void setSequence(long value) throws IOException;

    /** Adds a listener that runs when this broker can no longer be sure of the lock. */
    void whenLost(Runnable listener);
}
