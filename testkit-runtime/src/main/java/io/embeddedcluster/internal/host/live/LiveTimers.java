package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.Timers;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The timers of one run of a node, in cluster time. A loose timer fires together with an update of the {@link ClusterClock}, so that the
 * event loop need not wake up once more.
 */
final class LiveTimers implements Timers {

    /**
     * A timer may fire although cluster time lags behind system time by the delay divided by this number. On a busy machine, cluster time
     * loses a few milliseconds again and again. Without this tolerance, a session of ten seconds would always last a tenth of a second too
     * long. With the tolerance, a client still has nearly all of its session timeout to send a ping.
     */
    private static final int TOLERATED_LAG = 10;

    private final EventLoop loop;
    private final Clock clock;
    private final LiveHost host;
    private final Set<LiveTimer> pending = new LinkedHashSet<>();

    LiveTimers(EventLoop loop, Clock clock, LiveHost host) {
        this.loop = loop;
        this.clock = clock;
        this.host = host;
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        long asked = nanos(delay);
        return schedule(asked - asked / TOLERATED_LAG, asked, task);
    }

    @Override
    public Timer scheduleLoosely(Duration delay, Runnable task) {
        long asked = nanos(delay);
        long untilUpdate = ClusterClock.untilUpdate(asked);
        return schedule(asked, untilUpdate - asked <= asked ? untilUpdate : asked, task);
    }

    private static long nanos(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("delay: " + delay + " (expected: not negative)");
        }
        return delay.toNanos();
    }

    /**
     * Schedules a task.
     *
     * @param leastNanos how much cluster time must pass before the task runs
     * @param wakeAfterNanos how much system time passes before the timer first checks the cluster time
     */
    private Timer schedule(long leastNanos, long wakeAfterNanos, Runnable task) {
        LiveTimer timer = new LiveTimer(clock.nanos() + leastNanos, task, wakeAfterNanos);
        pending.add(timer);
        return timer;
    }

    /** Cancels all timers, so that the event loop does not keep the objects of an ended run in memory. */
    void end() {
        new ArrayList<>(pending).forEach(LiveTimer::cancel);
    }

    private final class LiveTimer implements Timer {

        private final long deadlineNanos;
        private final Runnable task;
        private Future<?> wakeUp;

        LiveTimer(long deadlineNanos, Runnable task, long delayNanos) {
            this.deadlineNanos = deadlineNanos;
            this.task = task;
            this.wakeUp = loop.schedule(this::due, delayNanos, TimeUnit.NANOSECONDS);
        }

        private void due() {
            long remaining = deadlineNanos - clock.nanos();
            if (remaining > 0) {
                // The JVM was paused, so less cluster time than system time has passed.
                wakeUp = loop.schedule(this::due, remaining, TimeUnit.NANOSECONDS);
                return;
            }
            host.dispatch(this::fire);
        }

        private void fire() {
            if (pending.remove(this)) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            if (pending.remove(this)) {
                wakeUp.cancel(false);
            }
        }
    }
}
