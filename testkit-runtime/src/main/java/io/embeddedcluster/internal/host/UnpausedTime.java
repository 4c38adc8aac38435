package io.embeddedcluster.internal.host;

import java.time.Duration;

/**
 * The monotonic time of the system, without the pauses of the whole JVM, such as a stop at a breakpoint. The deadlines of our waits use it.
 *
 * <p>Each reading proves that the JVM runs. While a cluster runs, its event loop is a <i>witness</i>: it reads this time often, so a long gap between
 * two readings is a pause. Without a witness, all time counts.
 *
 * <p>Threading: any thread.
 */
public final class UnpausedTime {

    /** A longer gap between two readings counts only with this length. */
    private static final long LONGEST_GAP_NANOS = Duration.ofMillis(200).toNanos();

    private static int witnessCount;
    private static long lastReadingNanos;
    private static long pausedNanos;

    private UnpausedTime() {}

    /** {@return the time} Only differences have a meaning. */
    public static long nanos() {
        return System.nanoTime() - pausedNanos();
    }

    /** {@return the sum of all pauses so far} */
    public static synchronized long pausedNanos() {
        long now = System.nanoTime();
        if (witnessCount > 0) {
            pausedNanos += Math.max(0, now - lastReadingNanos - LONGEST_GAP_NANOS);
        }
        lastReadingNanos = now;
        return pausedNanos;
    }

    /** {@return how long a thread may block before it reads the time again} So a wait also ends if all witnesses hang. */
    public static synchronized long nanosToBlock(long leftNanos) {
        return witnessCount > 0 ? Math.min(leftNanos, LONGEST_GAP_NANOS / 2) : leftNanos;
    }

    /** Counts one more thread that calls {@link #nanos} several times in each tenth of a second. */
    public static synchronized void addWitness() {
        nanos();
        witnessCount++;
    }

    /** Undoes {@link #addWitness}. */
    public static synchronized void removeWitness() {
        nanos();
        witnessCount--;
    }
}
