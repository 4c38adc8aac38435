package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.UnpausedTime;
import io.embeddedcluster.internal.journal.Stalls;
import io.embeddedcluster.internal.jvm.SkippedTime;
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
 * <p>A jump of a worker's clock is no pause, and counts in full. The updates follow real time there, because each update would end a jump.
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

    /** A worker has no debugger, and its jumps must count. */
    private static final boolean IS_WITNESS = !SkippedTime.isOn();

    private final EventLoop loop;
    private final Stalls stalls = new Stalls(System.nanoTime());
    private volatile Reading lastUpdate = new Reading(SkippedTime.realNanos(), -SkippedTime.skippedNanos());
    private volatile boolean isStopped;

    ClusterClock(EventLoop loop) {
        this.loop = loop;
        if (IS_WITNESS) {
            UnpausedTime.addWitness();
        }
        loop.execute(this::update);
    }

    @Override
    public long nanos() {
        return lastUpdate.unskippedNanosAt(SkippedTime.realNanos()) + SkippedTime.skippedNanos();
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
        long unusedSignOfLife = UnpausedTime.nanos();
        long now = SkippedTime.realNanos();
        Reading reading = new Reading(now, lastUpdate.unskippedNanosAt(now));
        if (now - lastUpdate.realNanos() > MAX_STEP_NANOS) {
            long skippedNanos = SkippedTime.skippedNanos();
            stalls.add(reading.unskippedNanos() + skippedNanos, now + skippedNanos);
        }
        lastUpdate = reading;
        SkippedTime.realTicks()
                .ifPresentOrElse(ticks -> ticks.execute(() -> updateAfter(0)), () -> updateAfter(untilUpdate(1)));
    }

    private void updateAfter(long delayNanos) {
        try {
            loop.schedule(this::update, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException loopHasEnded) {
            // The cluster is closed.
        }
    }

    Stalls stalls() {
        return stalls;
    }

    /** Ends the updates, so real time adds no more cluster time. The cluster calls this once. */
    void stop() {
        isStopped = true;
        if (IS_WITNESS) {
            UnpausedTime.removeWitness();
        }
    }

    /** @param unskippedNanos cluster time minus all jumps of this JVM */
    private record Reading(long realNanos, long unskippedNanos) {

        long unskippedNanosAt(long now) {
            return unskippedNanos + Math.min(Math.max(0, now - realNanos), MAX_STEP_NANOS);
        }
    }
}
