package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.journal.Stalls;
import io.netty.channel.EventLoop;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Cluster time: the monotonic time of the system, without the pauses of the JVM.
 *
 * <p>The cluster's event loop updates the clock every {@value #ROUND_MILLIS} ms. Between two updates, cluster time advances by at most
 * {@value #MAX_STEP_MILLIS} ms. So if the JVM is frozen or the event loop gets no processor time, cluster time stops instead of jumping
 * ahead, and no session expires.
 *
 * <p>Threading: any thread. Cluster time ends when the clock is stopped, or with the event loop.
 */
final class ClusterClock implements Clock {

    /** The time between two updates, in milliseconds. */
    static final long ROUND_MILLIS = 30;

    /** The maximum time by which cluster time advances between two updates, in milliseconds. */
    static final long MAX_STEP_MILLIS = 40;

    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS);
    private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(MAX_STEP_MILLIS);

    private final EventLoop loop;
    private volatile Reading lastUpdate = new Reading(System.nanoTime(), 0);
    private final Stalls stalls = new Stalls(lastUpdate.systemNanos());
    private volatile boolean isStopped;

    ClusterClock(EventLoop loop) {
        this.loop = loop;
        loop.execute(this::update);
    }

    @Override
    public long nanos() {
        return lastUpdate.clusterNanosAt(System.nanoTime());
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    /** Extends a delay, so that it ends together with an update of the clock. The event loop then need not wake up once more. */
    static long untilUpdate(long delayNanos) {
        long end = System.nanoTime() + delayNanos;
        return delayNanos + Math.floorMod(-end, ROUND_NANOS);
    }

    private void update() {
        if (isStopped) {
            return;
        }
        long now = System.nanoTime();
        Reading reading = new Reading(now, lastUpdate.clusterNanosAt(now));
        if (now - lastUpdate.systemNanos() > MAX_STEP_NANOS) {
            stalls.add(reading.clusterNanos(), now);
        }
        lastUpdate = reading;
        try {
            loop.schedule(this::update, untilUpdate(1), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException loopHasEnded) {
            // The cluster is closed.
        }
    }

    Stalls stalls() {
        return stalls;
    }

    /** Stops cluster time at the next update. */
    void stop() {
        isStopped = true;
    }

    private record Reading(long systemNanos, long clusterNanos) {

        long clusterNanosAt(long now) {
            return clusterNanos + Math.min(Math.max(0, now - systemNanos), MAX_STEP_NANOS);
        }
    }
}
