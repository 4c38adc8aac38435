package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Timers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides when the controller holds one kind of election: at once, or at the end of each interval if an interval is set. */
final class ElectionCheck {

    private final Timers timers;
    private final Duration interval;
    private final Runnable whenDue;
    private boolean isDue;
    private Timers.@Nullable Timer timer;

    /**
     * Starts the first interval.
     *
     * @param interval the time between two elections; zero to elect at once
     * @param whenDue runs at the end of each interval
     */
    ElectionCheck(Timers timers, Duration interval, Runnable whenDue) {
        this.timers = timers;
        this.interval = interval;
        this.whenDue = whenDue;
        isDue = interval.isZero();
        await();
    }

    boolean isDue() {
        return isDue;
    }

    /** {@return whether an interval has ended, so that a partition can need an election although it has not changed} */
    boolean hasIntervalEnded() {
        return isDue && !interval.isZero();
    }

    /** The controller has held all elections of this kind. */
    void done() {
        isDue = interval.isZero();
    }

    void end() {
        if (timer != null) {
            timer.cancel();
        }
    }

    private void await() {
        if (!interval.isZero()) {
            timer = timers.schedule(interval, () -> {
                isDue = true;
                await();
                whenDue.run();
            });
        }
    }
}
