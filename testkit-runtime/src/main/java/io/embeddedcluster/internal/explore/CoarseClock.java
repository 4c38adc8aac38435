package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.worker.SkippedTime;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Lets the clock of a worker make longer jumps while the application has long been idle. Each jump costs processor time, and a thread that polls
 * each five milliseconds would need 18,000 jumps for one watch. A timer then ends a little late, as on a busy machine.
 */
final class CoarseClock implements AutoCloseable {

    /** Longer than an outage, so that a retry loop gives up during this fault exactly as in real time. */
    private static final Duration LONG_IDLE = Duration.ofSeconds(6);

    private static final Duration LEAST_JUMP = Duration.ofMillis(25);

    /** @param idleTime must not wait or throw, because the agent asks before each jump */
    CoarseClock(Supplier<Duration> idleTime) {
        SkippedTime.jumpAtLeast(() -> idleTime.get().compareTo(LONG_IDLE) > 0 ? LEAST_JUMP.toNanos() : 0);
    }

    @Override
    public void close() {
        SkippedTime.jumpAtLeast(() -> 0);
    }
}
