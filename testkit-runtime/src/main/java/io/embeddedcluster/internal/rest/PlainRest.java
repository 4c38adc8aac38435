package io.embeddedcluster.internal.rest;

import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.world.Await;
import java.time.Duration;

/** The rest for which a test waits itself. No run without faults has shown the heartbeats, so work that goes on for long counts as a heartbeat. */
public final class PlainRest {

    private static final Duration LONGEST_WORK = Duration.ofSeconds(10);

    private final Moments moments;
    private volatile long faultNanos = System.nanoTime();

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
                return nowNanos - Math.max(faultNanos, progress.lastUntil(nowNanos)) >= restNanos && moments.areBack(0);
            });
        }
    }
}
