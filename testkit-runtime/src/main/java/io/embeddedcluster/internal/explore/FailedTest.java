package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DefectException;
import io.embeddedcluster.internal.explore.judge.Failure;
import io.embeddedcluster.internal.explore.judge.Failure.Fact;
import io.embeddedcluster.internal.explore.judge.Failure.Source;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.internal.moment.TestStack;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a failed run into the times and facts that the judge needs. The world of the run must still be open.
 *
 * @param fired the faults that have come, oldest first
 * @param nanos when the test has failed, as {@link System#nanoTime} has it
 */
record FailedTest(
        Trial trial,
        Source source,
        Throwable exception,
        long nanos,
        List<ArmedFault> fired,
        StepLog log,
        Differences differences) {

    /** An error of a fault reaches a test sooner than this, even if a client first runs into its timeout of two seconds. */
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(2_500);

    private static final int MOST_CAUSES = 20;

    /** {@return where an exception of the test comes from} Only the testkit's own exceptions tell more than that the test has failed. */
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
     * @param mayHaveHitTheTest as {@link Senders} knows it
     * @param watchedUntilNanos until when the testkit has watched the application after the failure; empty if it has not
     */
    Failure observe(boolean mayHaveHitTheTest, OptionalLong watchedUntilNanos) {
        boolean mayBeClosed = !trial.keepsApplication();
        Map<Fact, Boolean> facts = new EnumMap<>(Fact.class);
        facts.put(
                Fact.WITNESS,
                !differences.newFindings().isEmpty()
                        || !differences.wrongEffects().isEmpty());
        facts.put(
                Fact.WRITE_REPEATED,
                hits().anyMatch(Hit::withholdsAnswerToWrite) && hits().allMatch(this::isAnsweredLater));
        facts.put(
                Fact.WRITE_SERVED_TWICE,
                hits().filter(Hit::withholdsAnswerToWrite)
                        .flatMap(hit -> hit.steps().stream())
                        .anyMatch(differences::isSurplus));
        facts.put(Fact.CALL_GIVEN_UP, hits().anyMatch(hit -> hit.failsCall() && !isAnsweredLater(hit)));
        facts.put(
                Fact.WORK_MISSING,
                !differences.missingWork().isEmpty()
                        || (mayBeClosed && !differences.backlogs().isEmpty()));
        facts.put(
                Fact.DIVERTED,
                !differences.newDestinations().isEmpty()
                        && !differences.hasLoss()
                        && differences.backlogs().isEmpty());
        facts.put(Fact.LATE_WORK, watchedUntilNanos.stream().anyMatch(this::hasLateWork));
        facts.put(Fact.MAY_BE_CLOSED, mayBeClosed);
        facts.put(Fact.CHECKED_EARLY, fired.stream().anyMatch(ArmedFault::wasCheckedEarly));
        facts.put(Fact.HIT_THE_TEST, mayHaveHitTheTest || cameOutOfOwnCall());
        return new Failure(
                source,
                trial.symptom(exception),
                sinceFault(),
                stall(),
                leastStall(),
                facts.keySet().stream().filter(facts::get).collect(Collectors.toSet()));
    }

    Stream<Hit> hits() {
        return fired.stream().flatMap(fault -> fault.hit().stream());
    }

    Duration sinceFault() {
        return until(hits().mapToLong(Hit::nanos).findFirst().orElse(nanos));
    }

    /** {@return for how long the servers had been whole again when the test failed; zero if a fault still lasted} */
    Duration sinceRecovery() {
        return fired.stream()
                .map(fault -> until(fault.recoveredNanos().orElse(nanos)))
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Duration until(long earlierNanos) {
        return Duration.ofNanos(Math.max(0, nanos - earlierNanos));
    }

    /** A step is progress if it brings the run nearer to a run without faults. So a heartbeat or a loop soon stops to count. */
    private Duration stall() {
        Stream<Duration> sinceSteps = log.kinds().stream()
                .filter(kind -> kind.isWork() && !differences.baselines().isBackground(kind.name()))
                .flatMap(kind ->
                        kind.firstNanos().stream().limit(usualCount(kind)).filter(time -> time - nanos <= 0))
                .map(this::until);
        return Stream.concat(Stream.of(sinceRecovery()), sinceSteps)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private long usualCount(StepLog.Kind kind) {
        return differences.baselines().least(run -> run.atEnd().count(kind.name()));
    }

    /** If a fault breaks the connection of the test, the test can meet the error only after its usual pause. */
    private Duration leastStall() {
        boolean cutsConnection =
                hits().anyMatch(hit -> !hit.faultType().traits().contains(FaultType.Trait.NEEDS_NO_RECONNECT));
        return SHORTEST_WAIT
                .plus(cutsConnection ? trial.world().moments().reconnectPause() : Duration.ZERO)
                .plus(
                        hits().anyMatch(Hit::reachesOtherClients)
                                ? differences.baselines().usualGap()
                                : Duration.ZERO);
    }

    boolean hasWaited() {
        return source == Source.MISSING_EFFECT || (source == Source.TEST && stall().compareTo(leastStall()) >= 0);
    }

    /** {@return whether a server has served the request of a fault again, after the last fault and before the failure} */
    private boolean isAnsweredLater(Hit hit) {
        long lastFaultNanos =
                hits().mapToLong(Hit::nanos).reduce((earlier, later) -> later).orElseThrow();
        return log.kinds().stream()
                .filter(kind -> hit.steps().contains(kind.name().replace(StepLog.IN_VAIN, "")))
                .anyMatch(kind -> kind.countUntil(nanos) > kind.countUntil(lastFaultNanos)
                        || (kind.cameAfter(lastFaultNanos)
                                && kind.count() > kind.firstNanos().size()));
    }

    /** Late work comes after the failure, and then ends. Steps that go on until the end of the watch are a heartbeat or a loop. */
    private boolean hasLateWork(long watchedUntilNanos) {
        long halfNanos = nanos + (watchedUntilNanos - nanos) / 2;
        return log.kinds().stream()
                .filter(kind -> kind.isWork() && kind.cameAfter(nanos) && !kind.cameAfter(halfNanos))
                .anyMatch(kind -> kind.isEffect()
                        || kind.role() == RequestRole.RECEIVES
                        || kind.role() == RequestRole.DELIVERS
                        || kind.countUntil(nanos) < usualCount(kind));
    }

    /** A wait can name the last error of a client as its cause, although the application has then failed for a long time. */
    private boolean cameOutOfOwnCall() {
        List<String> packages = trial.world().members().stream()
                .flatMap(member -> member.adapter().libraryPackages().stream())
                .toList();
        return source == Source.TEST
                && Stream.iterate(exception, Objects::nonNull, Throwable::getCause)
                        .limit(hasWaited() ? 1 : MOST_CAUSES)
                        .anyMatch(each -> TestStack.cameOutOfOwnCall(each, trial::isClassOfTest, packages));
    }

    /** {@return a text that is equal for two failures only if they leave the same work undone, after faults of the same part of the world} */
    String signature() {
        return String.join(
                "|",
                trial.symptom(exception),
                hits().map(Hit::part).distinct().collect(Collectors.joining()),
                hasWaited() ? differences.missingWork().stream().findFirst().orElse("") : "",
                Boolean.toString(hasWaited() && !differences.backlogs().isEmpty()));
    }
}
