package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.fault.SeededSchedule;
import io.embeddedcluster.world.Storm;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The storm of one run. JUnit injects it before its schedule starts. Threading: any thread. */
final class RunningStorm implements Storm {

    private volatile SeededSchedule.@Nullable Running schedule;
    private volatile long everyNanos;

    /** When the test first saw that the last fault had begun. */
    private OptionalLong lastFaultNanos = OptionalLong.empty();

    void begin(SeededSchedule.Running running, Duration every) {
        everyNanos = every.toNanos();
        schedule = running;
    }

    private Fault schedule() {
        return Objects.requireNonNull(schedule).fault();
    }

    @Override
    public synchronized boolean lastsFor(int faultCount) {
        if (faultCount < 1) {
            throw new IllegalArgumentException("faultCount: " + faultCount + " (expected: at least 1)");
        }
        if (faultCount() >= faultCount && lastFaultNanos.isEmpty()) {
            lastFaultNanos = OptionalLong.of(System.nanoTime());
        }
        if (faultCount() > faultCount
                || (lastFaultNanos.isPresent()
                        && !Objects.requireNonNull(schedule).mustLast().getAsBoolean()
                        && System.nanoTime() - lastFaultNanos.getAsLong() >= everyNanos)) {
            end();
        }
        return schedule().isActive();
    }

    @Override
    public long faultCount() {
        return schedule().timesFired();
    }

    @Override
    public void end() {
        schedule().close();
    }
}
