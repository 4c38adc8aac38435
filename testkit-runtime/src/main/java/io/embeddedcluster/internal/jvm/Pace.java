package io.embeddedcluster.internal.jvm;

import java.time.Duration;

/**
 * How far the clock of this JVM has jumped, and what the jumps have cost. A watch that ends early can blame a correct application, so the load of the
 * machine must not end it.
 */
record Pace(long realNanos, long processorNanos, long skippedNanos) {

    /** A clock that is not so many times faster than real time counts as a clock that does not jump. */
    private static final int LEAST_GAIN = 3;

    /** The agent can miss a wait, and the JVM then uses little processor time too. So at least a tenth of the real time counts. */
    private static final int MOST_JVMS_OF_A_PROCESSOR = 10;

    static Pace sinceStart() {
        long realNanos = SkippedTime.realNanos();
        long processorNanos = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toNanos)
                .orElse(realNanos);
        return new Pace(realNanos, processorNanos, SkippedTime.skippedNanos());
    }

    Pace minus(Pace earlier) {
        return new Pace(
                realNanos - earlier.realNanos,
                processorNanos - earlier.processorNanos,
                skippedNanos - earlier.skippedNanos);
    }

    /**
     * {@return whether the JVM has had this time, and has gained little in it} The time in which the JVM has waited for a processor does not count.
     *
     * @param isHeldUp whether more processor time would not let the clock jump
     */
    boolean isTooSlow(Duration time, boolean isHeldUp) {
        long ownNanos = isHeldUp
                ? realNanos
                : Math.min(realNanos, Math.max(processorNanos, realNanos / MOST_JVMS_OF_A_PROCESSOR));
        return ownNanos >= time.toNanos() && ownNanos + skippedNanos < ownNanos * LEAST_GAIN;
    }
}
