package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Trail;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the failure of a run with faults can be a bug of the application. In doubt, the failure does not count.
 *
 * @param stay of the test in the line that has failed
 */
record Judge(Moments moments, List<ArmedFault> fired, Trail trail, Optional<Watchdog.Stay> stay, Patience patience) {

    /** A fault of this length takes a noticeable part of a test's wait, and a line that takes so long is a wait. */
    private static final Duration LONG = Duration.ofSeconds(1);

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** No client library reports a fault with these exceptions. */
    private static final List<Class<?>> BUGS = List.of(
            NullPointerException.class,
            IndexOutOfBoundsException.class,
            ClassCastException.class,
            ArithmeticException.class,
            NoSuchElementException.class,
            ConcurrentModificationException.class);

    /** {@return {@link Result#FOUND}, or the reason why the failure does not count} The faults and the instances must still be there. */
    Result of(Throwable failure) {
        List<Throwable> chain = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(20)
                .toList();
        if (fired.stream().anyMatch(ArmedFault::hasHitTheTest) || trail.hasLostInput()) {
            return Result.REACHED_THE_TEST;
        }
        if (failure instanceof NoProgressError) {
            return Result.FOUND;
        }
        if (failure instanceof CheckFailedError check) {
            boolean onlyMisses = check.result().anomalies().stream()
                    .allMatch(anomaly -> anomaly.name().equals(CauseCheck.MISSING));
            return onlyMisses && mayHaveClosedItsApplication() && fired.stream().anyMatch(ArmedFault::wasJudgedEarly)
                    ? Result.JUDGED_EARLY
                    : Result.FOUND;
        }
        if (isWait(failure) || chain.stream().allMatch(AssertionError.class::isInstance)) {
            boolean isAnswerToTheTest = !isWait(failure) && hasFailedAtOnce();
            return goesOn() ? Result.JUDGED_EARLY : isAnswerToTheTest ? Result.REACHED_THE_TEST : Result.FOUND;
        }
        if (failure instanceof ClusterStateException) {
            return Result.UNKNOWN;
        }
        return BUGS.stream().anyMatch(bug -> bug.isInstance(chain.get(chain.size() - 1))) && !goesOn()
                ? Result.FOUND
                : Result.REACHED_THE_TEST;
    }

    /** {@return whether a wait of the testkit or of Awaitility has ended in vain} */
    static boolean isWait(Throwable failure) {
        return failure.getCause() instanceof DeadlineException
                || failure.getClass().getSimpleName().equals("ConditionTimeoutException");
    }

    /** {@return whether the application has not done what the test waited for} */
    static boolean isStall(Throwable failure) {
        return failure instanceof NoProgressError || isWait(failure);
    }

    /** An application can report the error of a fault to the test as a value, such as {@code false} or a status of HTTP. */
    private boolean hasFailedAtOnce() {
        return moments.applications().isEmpty()
                && !trail.goesOn()
                && fired.stream().anyMatch(fault -> fault.silence().compareTo(Patience.AFTERMATH) < 0);
    }

    /** The world closes its instances only after this judgement. A test closes any other application itself. */
    private boolean mayHaveClosedItsApplication() {
        return moments.applications().isEmpty();
    }

    private boolean hasFaultUsedUpTheWait() {
        return stay.filter(wait -> wait.endNanos() - wait.beginNanos() >= LONG.toNanos()).stream()
                .anyMatch(wait ->
                        fired.stream().anyMatch(fault -> fault.overshadows(wait.endNanos(), LONG, Patience.AFTERMATH)));
    }

    /** {@return whether the application does more work after the failure, or might have done} */
    private boolean goesOn() {
        if (mayHaveClosedItsApplication() && (fired.stream().anyMatch(ArmedFault::isLasting) || hasFaultUsedUpTheWait())) {
            return true;
        }
        long before = moments.progressCount();
        Polling.await(
                "the application is silent",
                LIMIT,
                () -> moments.progressCount() > before
                        || fired.stream().allMatch(fault -> fault.stall().compareTo(patience.afterFailure()) >= 0));
        return moments.progressCount() > before || fired.stream().anyMatch(ArmedFault::isLasting);
    }
}
