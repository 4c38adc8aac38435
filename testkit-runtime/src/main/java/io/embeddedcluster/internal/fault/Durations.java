package io.embeddedcluster.internal.fault;

import java.time.Duration;

/** Checks the durations that a test gives. */
public final class Durations {

    /** Longer than any test, and short enough that its nanoseconds fit into a long. */
    private static final Duration MOST = Duration.ofDays(36_500);

    private Durations() {}

    /**
     * Refuses a duration that no wait or fault can have.
     *
     * @param what the name of the duration, for the message
     * @throws IllegalArgumentException if the duration is not positive, or is longer than a hundred years
     */
    public static void requirePositive(String what, Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(what + ": " + duration + " (expected: more than nothing)");
        }
        if (duration.compareTo(MOST) > 0) {
            throw new IllegalArgumentException(what + ": " + duration + " (expected: at most " + MOST + ")");
        }
    }
}
