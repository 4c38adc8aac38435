package io.embeddedcluster.internal.rest;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Progress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Knows when an application is at rest: the faults are over, the clients are back, and nothing makes progress.
 * If the clock does not jump, a few real seconds stand for each longer rest.
 *
 * <p>Threading: the thread of the test.
 */
public final class Rest implements Activity {

    /** After this rest, the testkit expects no further work. The usual sessions, leases and back-offs are shorter. */
    public static final Duration FINAL = Duration.ofSeconds(90);

    /** The rest before the test looks in a run that confirms a find. It outlasts a job that runs once a minute. */
    public static final Duration LONG = Duration.ofSeconds(70);

    /** An application that does no work for this time has done its present work. */
    public static final Duration BRIEF = Duration.ofMillis(300);

    /** Longer than the five seconds after which many clients commit or try again. */
    private static final Duration SHORT = Duration.ofSeconds(6);

    private static final Duration REAL_SHORT = Duration.ofSeconds(1);
    private static final Duration REAL_LONG = Duration.ofSeconds(2);

    /** How long the clients of an application can need to come back after a fault. */
    public static final Duration RETURN_LIMIT = Duration.ofSeconds(15);

    private static final Duration LIMIT = Duration.ofMinutes(12);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(150);

    private final Moments moments;
    private final List<ArmedFault> armed;
    private final Progress progress;

    /** For the present rest and each real time, whether the clock has failed to jump for so long. */
    private final Map<Duration, BooleanSupplier> paces = new HashMap<>();

    private long pacedSinceNanos;

    /** Watches the faults and the progress of one run. */
    public Rest(Moments moments, List<ArmedFault> armed, Progress progress) {
        this.moments = moments;
        this.armed = armed;
        this.progress = progress;
    }

    // Reference exploration#the-hold: The testkit considers the work finished if, for some seconds, the application
    // writes nothing, receives no message, and [reports no work](../checks.md#effects). Heartbeats and endless retries
    // do not count as work.
    /** {@return the rest after which the usual clients of a world have connected again, and have repeated their work} It is 6 s, or 11 s with RabbitMQ or JMS. */
    public static Duration usual(Moments moments) {
        return SHORT.plus(moments.reconnectPause());
    }

    private Stream<ArmedFault> fired() {
        return armed.stream().filter(fault -> fault.hit().isPresent());
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public int faultCount() {
        return (int) fired().count();
    }

    @Override
    public boolean needsOtherWork() {
        return fired().anyMatch(
                        fault -> !fault.hasEnded() && fault.hit().orElseThrow().needsOtherWork());
    }

    @Override
    public long progressCount() {
        return progress.count();
    }

    @Override
    public long writeCount() {
        return progress.writeCount();
    }

    @Override
    public Duration quiet() {
        return quietAt(nanos());
    }

    /** {@return for how long the application had been at rest at a time of {@link System#nanoTime}} */
    public Duration quietAt(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos - beginOfRest(nanos)));
    }

    /** A fault that has failed has no recovery. */
    private long beginOfRest(long nanos) {
        return fired().mapToLong(fault -> fault.recoveredNanos()
                        .orElse(fault.hasEnded() ? fault.hit().orElseThrow().nanos() : nanos))
                .reduce(progress.lastUntil(nanos), Math::max);
    }

    @Override
    public boolean hasWorkedSince(long nanos) {
        return progress.lastUntil(nanos()) - nanos > 0;
    }

    @Override
    public boolean hasRested(Duration time) {
        return hasRested(time, beginOfRest(nanos()));
    }

    private boolean hasRested(Duration time, long sinceNanos) {
        if (!fired().allMatch(ArmedFault::hasEnded)) {
            return false;
        }
        boolean isQuiet = nanos() - sinceNanos >= time.toNanos() || failsToJump(time, sinceNanos);
        int population = fired().mapToInt(ArmedFault::population).max().orElse(0);
        return isQuiet && (population == 0 || quiet().compareTo(RETURN_LIMIT) >= 0 || moments.areBack(population));
    }

    private boolean failsToJump(Duration time, long sinceNanos) {
        if (sinceNanos - pacedSinceNanos > 0 || paces.isEmpty()) {
            pacedSinceNanos = sinceNanos;
            paces.clear();
        }
        Duration real = time.compareTo(usual(moments)) <= 0
                ? REAL_SHORT
                : REAL_LONG.plus(moments.reconnectPause().multipliedBy(2));
        return paces.computeIfAbsent(real, SkippedTime::failsToJumpFor).getAsBoolean();
    }

    @Override
    public void await(Duration time) {
        awaitUnless(() -> false, Duration.ZERO, time);
    }

    @Override
    public void awaitFault(Duration pause, Duration rest) {
        awaitUnless(() -> faultCount() > 0, pause, pause.plus(rest));
    }

    private void awaitUnless(BooleanSupplier isNeedless, Duration leastTime, Duration time) {
        long beginNanos = nanos();
        boolean unusedHasRested = Polling.askEvery(
                BETWEEN_LOOKS,
                "the application is at rest",
                LIMIT,
                () -> isNeedless.getAsBoolean()
                        || (hasRested(time, Math.max(beginNanos, beginOfRest(nanos())))
                                && nanos() - beginNanos >= leastTime.toNanos()),
                Boolean::booleanValue);
    }

    /** Waits for the work that follows the end of a test. In real time, this wait is brief. */
    public void awaitAfterTest() {
        Duration time = SkippedTime.isOn() ? usual(moments) : BRIEF;
        if (!SkippedTime.isOn() || !hasRested(time)) {
            await(time);
        }
    }

    @Override
    public void sleep(Duration time) {
        Polling.awaitOpen("the test looks again", time, new CountDownLatch(1));
    }

    /** {@return a rule for an application whose heartbeats are not known: steps count only for some time from now} */
    public static Progress.Rule anyWorkFor(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        return (step, kind, number) -> System.nanoTime() - endNanos < 0;
    }

    /** Lets time pass on the clock of this JVM. If the clock does not jump, only a real second passes, and the result is false. */
    public static boolean idle(Duration time) {
        Supplier<Boolean> isTooSlow = SkippedTime.failsToJumpFor(REAL_SHORT)::getAsBoolean;
        return !Polling.askEvery(
                BETWEEN_LOOKS, "the application has been idle", time, isTooSlow, Boolean::booleanValue);
    }
}
