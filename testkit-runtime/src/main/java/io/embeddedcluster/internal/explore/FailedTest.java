package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DefectException;
import io.embeddedcluster.internal.explore.judge.Failure;
import io.embeddedcluster.internal.explore.judge.Failure.Fact;
import io.embeddedcluster.internal.explore.judge.Failure.Source;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Senders;
import io.embeddedcluster.internal.moment.TestStack;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a failed run into the facts that the judge needs. The world of the run must still be open. */
record FailedTest(Trial trial, Source source, Throwable exception, FailureTimes times, Differences differences) {

    /** A test that reads later than this has waited for an application that works on its own, and that may still try again. */
    private static final Duration NO_WAIT = Duration.ofMillis(250);

    /** {@return the source of an exception of the test} Any exception but the testkit's own only shows that the test has failed. */
    static Source sourceOf(Throwable exception) {
        if (exception instanceof CheckFailedError check) {
            if (check.result().anomalies().stream()
                    .anyMatch(anomaly -> anomaly.name().equals(DefectException.ANOMALY))) {
                return Source.NO_RESULT;
            }
            return check.result().anomalies().stream()
                            .allMatch(anomaly -> anomaly.name().equals(CauseCheck.MISSING))
                    ? Source.MISSING_EFFECT
                    : Source.BROKEN_PROMISE;
        }
        boolean isOfTestkit =
                exception instanceof ClusterStateException && !(exception.getCause() instanceof DeadlineException);
        return isOfTestkit || exception instanceof Dismissal ? Source.NO_RESULT : Source.TEST;
    }

    /**
     * Returns the failure.
     *
     * @param watchedUntilNanos until when the testkit has watched the application after the failure; empty if it has not
     * @param heldAt the stack of the test when the testkit has held it; empty if it has not
     */
    Failure observe(Senders senders, OptionalLong watchedUntilNanos, List<StackTraceElement> heldAt) {
        boolean mayBeClosed = !trial.keepsApplication();
        List<String> missingWork = differences.missingWork();
        boolean hasBacklog = !differences.backlogs().isEmpty();
        Optional<Duration> pauseBeforeFinalRead = times.pauseBeforeFinalRead();
        boolean isInHeldCall =
                !heldAt.isEmpty() && linesOfTest(heldAt).equals(linesOfTest(List.of(exception.getStackTrace())));
        Map<Fact, Boolean> facts = new EnumMap<>(Fact.class);
        facts.put(
                Fact.WITNESS,
                !differences.newFindings().isEmpty()
                        || !differences.wrongEffects().isEmpty()
                        || times.zombieEffect().isPresent());
        facts.put(
                Fact.SURPLUS,
                differences.hasSurplus(hits().filter(Hit::withholdsAnswerToWrite)
                        .flatMap(hit -> hit.steps().stream())
                        .toList()));
        facts.put(Fact.LATE_WRITE_WON, differences.hasStaleWrite() && hits().allMatch(Hit::isOnlyOvertaken));
        facts.put(Fact.WRITE_REPEATED, times.mayHaveRepeatedWrite());
        facts.put(Fact.READ_AFTER_LOSS, differences.traces().hasLoss() && pauseBeforeFinalRead.isPresent());
        facts.put(
                Fact.READ_AFTER_ERROR,
                !missingWork.isEmpty()
                        && hits().allMatch(hit -> hit.occurrence().role() != RequestRole.READS)
                        && pauseBeforeFinalRead
                                .filter(pause -> pause.compareTo(NO_WAIT) < 0)
                                .isPresent());
        facts.put(Fact.CALL_GIVEN_UP, hits().anyMatch(hit -> hit.failsCall() && !times.isAnsweredLater(hit)));
        facts.put(Fact.CALL_DELAYED, hits().allMatch(Hit::delaysCall));
        facts.put(Fact.WORK_MISSING, !missingWork.isEmpty() || (mayBeClosed && hasBacklog));
        facts.put(
                Fact.DIVERTED,
                !differences.newDestinations().isEmpty()
                        && !differences.traces().hasLoss()
                        && !hasBacklog
                        && !hasComeBack(missingWork));
        facts.put(
                Fact.ONLY_START_HIT,
                hits().allMatch(hit ->
                                hit.isAtStart() && hit.occurrence().instance().isPresent())
                        && !times.stall().isZero());
        facts.put(Fact.LATE_WORK, watchedUntilNanos.stream().anyMatch(times::hasLateWork));
        facts.put(
                Fact.IN_LONG_FAULT,
                hits().anyMatch(Hit::lastsLong)
                        && (times.sinceRecovery().isZero() || (isInHeldCall && !times.hasWaited())));
        facts.put(Fact.GIVEN_UP_EARLY, hits().anyMatch(Hit::lastsLong) && differences.hasGivenUpMore());
        facts.put(Fact.RESUMED, times.hasResumed());
        facts.put(
                Fact.LOUD_START,
                hits().anyMatch(Hit::isAtStart) && (source == Source.DEAD_INSTANCE || cameOutOfStart()));
        facts.put(Fact.MAY_BE_CLOSED, mayBeClosed);
        facts.put(
                Fact.WORKS_ON_ITS_OWN,
                !mayBeClosed
                        && differences.baselines().knowsBackground()
                        && hits().allMatch(hit -> hit.occurrence().isEffect()));
        facts.put(Fact.FAILED_IN_HOLD, isInHeldCall);
        facts.put(Fact.CHECKED_EARLY, times.fired().stream().anyMatch(ArmedFault::wasCheckedEarly));
        facts.put(
                Fact.ERROR_OF_OTHER_THREAD,
                isErrorOfClient()
                        && linesOfTest(List.of(exception.getStackTrace())).isEmpty());
        facts.put(
                Fact.HIT_THE_TEST,
                mayComeFromInput(senders, missingWork)
                        || cameOutOfOwnCall()
                        || (facts.getOrDefault(Fact.SURPLUS, false) && isOnlyRedeliveredToTest()));
        return new Failure(
                source,
                trial.symptom(exception),
                times.sinceFault(),
                times.stall(),
                times.leastStall(),
                facts.keySet().stream().filter(facts::get).collect(Collectors.toSet()));
    }

    private List<StackTraceElement> linesOfTest(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(frame -> trial.isClassOfTest(frame.getClassName()))
                .toList();
    }

    private Stream<Hit> hits() {
        return times.hits();
    }

    boolean hasWaited() {
        return source == Source.MISSING_EFFECT || (source == Source.TEST && times.hasWaited());
    }

    /** A server may deliver a message twice, and a listener of the test is not the application. */
    private boolean isOnlyRedeliveredToTest() {
        return source == Source.TEST
                && trial.hasOnlyListenersOfTest()
                && Differences.ofWrites(differences.baselines(), differences.work())
                        .isEmpty();
    }

    /** A lost or doubled input explains a missing or doubled effect, but not an effect of an aborted message, or a wrong order. */
    private boolean mayComeFromInput(Senders senders, List<String> missingWork) {
        boolean isWrongWithAnyInput = exception instanceof CheckFailedError check
                && check.result().anomalies().stream()
                        .map(Anomaly::name)
                        .anyMatch(name -> name.endsWith("-effect")
                                && !name.equals(CauseCheck.MISSING)
                                && !name.equals(CauseCheck.DOUBLED));
        List<Hit> hits = hits().toList();
        return !isWrongWithAnyInput && (senders.mayHaveHitTheTest(hits) || senders.mayHaveLostInput(hits, missingWork));
    }

    /**
     * A wait can name the last error of a client as its cause, although the application has then failed for a long time. But if the test
     * ends with the exception of a client itself, the time has passed in a call, and not in a wait.
     */
    private boolean cameOutOfOwnCall() {
        List<String> packages = trial.world().moments().libraryPackages();
        Predicate<Throwable> isOfOwnCall = each -> TestStack.cameOutOfOwnCall(each, trial::isClassOfTest, packages);
        return source == Source.TEST
                && (hasWaited()
                        ? isOfOwnCall.test(exception) || isErrorOfClient()
                        : Causes.of(exception).anyMatch(isOfOwnCall));
    }

    private boolean isErrorOfClient() {
        return trial.world().moments().libraryPackages().stream()
                .anyMatch(exception.getClass().getName()::startsWith);
    }

    /** A retry topic is a detour, and no end. Only if no server has served the failed call, complete work shows that the message has come back. */
    private boolean hasComeBack(List<String> missingWork) {
        return missingWork.isEmpty()
                && differences.hasReadNewDestinations()
                && hits().allMatch(hit -> hit.failsCall()
                        && !hit.withholdsAnswerToWrite()
                        && hit.occurrence().role() != RequestRole.READS);
    }

    /** A start can pass the error of a client on to the test long after its fault. */
    private boolean cameOutOfStart() {
        List<String> packages = trial.world().moments().libraryPackages();
        return Causes.of(exception)
                .anyMatch(cause -> cause instanceof InstanceFailure
                        || Stream.concat(
                                        Stream.of(cause.getClass().getName()),
                                        Stream.of(cause.getStackTrace()).map(StackTraceElement::getClassName))
                                .anyMatch(name -> packages.stream().anyMatch(name::startsWith)));
    }

    /** {@return a text that is equal for two failures only if they leave the same work undone, after faults of the same part of the world} A lost message and a forgotten write are different bugs. */
    String signature() {
        boolean isStall = hasWaited();
        return String.join(
                "|",
                trial.symptom(exception),
                hits().map(Hit::part).distinct().collect(Collectors.joining()),
                isStall ? differences.missingWork().stream().findFirst().orElse("") : "",
                Boolean.toString(isStall && !differences.backlogs().isEmpty()),
                Boolean.toString(isStall && differences.traces().hasLoss()));
    }
}
