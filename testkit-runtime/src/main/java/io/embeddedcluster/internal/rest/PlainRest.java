package io.embeddedcluster.internal.rest;

import io.embeddedcluster.internal.host.UnpausedTime;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.world.Await;
import java.time.Duration;

/** The rest for which a test waits itself. No run without faults has shown the heartbeats, so work that goes on for long counts as a heartbeat. */
public final class PlainRest {

    private static final Duration LONGEST_WORK = Duration.ofSeconds(10);

    private final Moments moments;
    private volatile long faultNanos = System.nanoTime();
    private long lastActivityNanos = faultNanos;
    private long restBeginNanos = UnpausedTime.nanos();

    private PlainRest(Moments moments) {
        this.moments = moments;
    }

    /** Waits as {@link Await#isAtRest} says. */
    public static void await(Moments moments, Await await) {
        new PlainRest(moments).waitWith(await);
    }

    private void waitWith(Await await) {
        long restNanos = Rest.usual(moments).toNanos();
        try (Progress progress = Progress.begin(
                moments, (step, kind, number) -> System.nanoTime() - faultNanos < LONGEST_WORK.toNanos())) {
            await.until("the application is at rest", () -> {
                long nowNanos = System.nanoTime();
                if (moments.members().stream()
                        .anyMatch(member ->
                                member.active().hasAction() || !member.target().hasRecovered())) {
                    faultNanos = nowNanos;
                }
                return nanosSince(Math.max(faultNanos, progress.lastUntil(nowNanos))) >= restNanos
                        && moments.areBack(0);
            });
        }
    }

    /** An application that stands at a breakpoint does not rest. So the rest counts in unpaused time, from the first sight of the last activity. */
    private long nanosSince(long activityNanos) {
        if (activityNanos != lastActivityNanos) {
            lastActivityNanos = activityNanos;
            restBeginNanos = UnpausedTime.nanos();
        }
        return UnpausedTime.nanos() - restBeginNanos;
    }
}
