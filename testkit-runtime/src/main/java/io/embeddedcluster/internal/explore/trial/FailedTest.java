package io.embeddedcluster.internal.explore.trial;

import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.explore.judge.RunRecord;
import io.embeddedcluster.internal.explore.judge.RunRecord.Ending;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Traces;
import io.embeddedcluster.internal.explore.plan.Work;
import io.embeddedcluster.internal.explore.state.Difference;
import io.embeddedcluster.internal.explore.state.State;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.TestInput;
import io.embeddedcluster.internal.rest.HeldTest;
import io.embeddedcluster.internal.source.TestStack;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the record of a failed run. The world of the run must still be open.
 *
 * @param lastWait before the failure
 * @param missingWork the kinds of steps, topics and queues that have got less than without faults
 */
public record FailedTest(
        Trial trial,
        Thrown thrown,
        HeldTest.End lastWait,
        FailureTimes times,
        List<String> missingWork,
        Traces traces,
        List<Difference> differences) {

    /**
     * Returns all that the judge learns.
     *
     * @param hasWorkedOn whether the application has made progress after the failure
     */
    public RunRecord record(RunRecord.Faults faults, boolean hasHitInput, boolean hasWorkedOn) {
        // The silence of an application that the test has closed during a fault says nothing.
        boolean isCutOff = !trial.keepsApplication()
                && times.fired().stream().anyMatch(fault -> fault.wasCutShort() || fault.wasCheckedEarly());
        return new RunRecord(
                faults,
                ending(),
                trial.symptom(exception()),
                hasHitInput || cameOutOfOwnCall() || isOnlyRedeliveredToTest(),
                hasWorkedOn || isCutOff,
                !missingWork.isEmpty(),
                List.copyOf(findings().keySet()),
                differences);
    }

    /** {@return the record as the user reads it} Work is not lost if the test has failed before it has asked for this work. */
    public RunRecord withoutUnaskedWork(RunRecord record, State state, TestInput input) {
        Baselines baselines = times.baselines();
        LongUnaryOperator share = thrown.line() < baselines.hold().lineAfterLoops()
                ? input.shareOfRounds(
                        kind -> baselines.least(run -> run.atRest().count(kind)))
                : LongUnaryOperator.identity();
        return record.with(
                !baselines
                        .missingWork(Work.of(trial.world(), times.log()), share)
                        .isEmpty(),
                baselines.usualState().differences(state, input.placesWithLessInput(), share));
    }

    /** {@return the failure} */
    public Throwable exception() {
        return thrown.exception();
    }

    /** {@return the stories of the findings that only this run has, by their names} */
    public Map<String, String> findings() {
        Map<String, String> findings = times.baselines().newFindings(traces);
        if (missingWork.isEmpty()) {
            times.zombieEffect().ifPresent(story -> findings.put("zombie", story));
            times.repeatedDelivery()
                    .ifPresent(delivery -> findings.put("repeated-delivery", "a " + delivery + " has come again"));
            // A doubled increment leaves a wrong number, and no doubled value.
            times.repeatedWrite()
                    .filter(any -> differences.stream().anyMatch(each -> each.harm() == Difference.Harm.WRONG))
                    .ifPresent(
                            write -> findings.put("repeated-write", "a server has executed " + write + " more often"));
        }
        return findings;
    }

    /** {@return how the test has ended} */
    public Ending ending() {
        Ending known = thrown.ending().orElseThrow();
        if (known != Ending.FAILED) {
            // Production starts a process again that has failed at its start.
            return known == Ending.CRASHED && times.hits().anyMatch(Hit::isAtStart) ? Ending.GOT_ERROR : known;
        }
        if (lastWait == HeldTest.End.RAN_OUT) {
            return Ending.WAIT_RAN_OUT;
        }
        if (cameOutOfClient()) {
            return Ending.GOT_ERROR;
        }
        // If the data is right, the test's own consumer is to blame.
        if (lastWait == HeldTest.End.SLEPT_UNTIL_REST
                || (lastWait == HeldTest.End.POLLED_AT_REST && !differences.isEmpty())) {
            return Ending.FAILED_AT_REST;
        }
        if (lastWait == HeldTest.End.UNHELD && times.hasWaited()) {
            return Ending.WAIT_RAN_OUT;
        }
        return times.hits().anyMatch(hit -> hit.failsCall() && !times.isAnsweredLater(hit))
                ? Ending.GOT_ERROR
                : Ending.FAILED;
    }

    /** {@return whether the test has waited in vain for some work} */
    public boolean hasWaited() {
        return ending() == Ending.WAIT_RAN_OUT || (ending() == Ending.FAILED_AT_REST && !missingWork.isEmpty());
    }

    /** A server may deliver a message twice, and a listener of the test is not the application. */
    private boolean isOnlyRedeliveredToTest() {
        return (trial.hasOnlyListenersOfTest() || lastWait == HeldTest.End.POLLED_AT_REST)
                && Thrown.anomalies(exception()).isEmpty()
                && differences.isEmpty()
                && missingWork.isEmpty();
    }

    /** {@return whether a fault may have hit the test's own call, or its input} */
    public boolean mayComeFrom(TestInput input) {
        List<Hit> hits = times.hits().toList();
        return Collections.disjoint(Thrown.anomalies(exception()), CauseCheck.WRONG_WITH_ANY_INPUT)
                && (input.mayHaveHitTheTest(hits) || input.mayHaveLostInput(hits, missingWork));
    }

    private boolean cameOutOfOwnCall() {
        List<String> packages = trial.world().moments().libraryPackages();
        return ending() != Ending.CRASHED
                && Causes.of(exception())
                        .anyMatch(cause -> trial.world()
                                .moments()
                                .testCode()
                                .filter(code -> code.isOwnCall(
                                        List.of(cause.getStackTrace()), frame -> TestStack.isIn(packages, frame)))
                                .isPresent());
    }

    private boolean cameOutOfClient() {
        List<String> packages = trial.world().moments().libraryPackages();
        return Causes.of(exception())
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .anyMatch(frame -> packages.stream().anyMatch(frame.getClassName()::startsWith));
    }

    /** {@return a text that is equal for two failures only if they leave the same work undone, after faults of the same part of the world} A lost message and a forgotten write are different bugs. */
    public String signature() {
        boolean isStall = hasWaited();
        return String.join(
                "|",
                trial.symptom(exception()),
                times.hits().map(Hit::part).distinct().collect(Collectors.joining()),
                isStall ? missingWork.stream().findFirst().orElse("") : "",
                Boolean.toString(
                        isStall && differences.stream().anyMatch(each -> each.harm() == Difference.Harm.STUCK)),
                Boolean.toString(isStall && traces.hasLoss()));
    }
}
