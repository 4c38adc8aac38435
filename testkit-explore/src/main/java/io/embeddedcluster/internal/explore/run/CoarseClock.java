package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.jvm.SkippedTime;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets the clock of a worker make longer jumps while the application has long been idle. Each jump costs processor time, and a thread that polls
 * each five milliseconds would need 18,000 jumps for one watch. A timer then ends a little late, as on a busy machine.
 */
final class CoarseClock implements AutoCloseable {

    /** Longer than an outage, so that a retry loop gives up during this fault exactly as in real time. */
    private static final Duration LONG_IDLE = Duration.ofSeconds(6);

    private static final Duration LEAST_JUMP = Duration.ofMillis(25);

    /** No timer of the usual recoveries is left after this rest, so the jumps can be longer still. */
    private static final Duration LONG_REST = Duration.ofSeconds(12);

    private static final Duration LEAST_JUMP_AT_REST = Duration.ofMillis(100);

    /** The usual clients connect again within this rest. */
    private static final Duration SHORT_REST = Duration.ofSeconds(1);

    /**
     * The agent asks before each jump, so the suppliers must not wait or throw.
     *
     * @param restTime the part of the idle time that follows the end of all faults
     */
    CoarseClock(Supplier<Duration> idleTime, Supplier<Duration> restTime) {
        this(() -> idleTime.get().compareTo(LONG_IDLE) <= 0
                ? 0
                : (restTime.get().compareTo(LONG_REST) > 0 ? LEAST_JUMP_AT_REST : LEAST_JUMP).toNanos());
    }

    private CoarseClock(LongSupplier leastNanos) {
        SkippedTime.jumpAtLeast(leastNanos);
    }

    /** {@return the clock of the first run of a case, which makes the longest jumps early} Finer runs confirm its failure. */
    static CoarseClock ofSearch(Supplier<Duration> idleTime, Supplier<Duration> restTime) {
        return new CoarseClock(() ->
                idleTime.get().compareTo(restTime.get().compareTo(SHORT_REST) > 0 ? SHORT_REST : LONG_IDLE) > 0
                        ? LEAST_JUMP_AT_REST.toNanos()
                        : 0);
    }

    @Override
    public void close() {
        SkippedTime.jumpAtLeast(() -> 0);
    }
}
