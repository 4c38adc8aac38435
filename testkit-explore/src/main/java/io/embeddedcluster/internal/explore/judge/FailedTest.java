package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.explore.judge.Evidence.Ending;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.FailureRecord.Failure;
import io.embeddedcluster.internal.explore.record.FaultRecord;
import io.embeddedcluster.internal.explore.record.FindingName;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.moment.Hit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the conclusions from the record of a failed run. */
public final class FailedTest {
    private final RunRecord run;
    private final FailureRecord record;
    private final Failure thrown;
    private final FailureTimes times;
    private final TestInput input;
    private final Waits.End lastWait;
    private final List<WorkKind> missingWork;
    private final List<Difference> differences;

    private final Optional<List<State>> statesBeforeNextCall;
    private final List<Difference> askedDifferences;
    private final Conduct conduct;
    private final Optional<Difference.Decisive> decisive;
    private final Optional<Reordering> reordering;
    private final Optional<Place> detour;

    private FailedTest(RunRecord run, FailureRecord record) {
        this.run = run;
        this.record = record;
        thrown = record.thrown();
        times = new FailureTimes(run, record);
        input = new TestInput(run.usual(), record.sends(), record.test().hasInstances());
        lastWait = record.waits().endBefore(thrown.line(), run.fired().size());
        missingWork = MissingWork.of(run);
        UsualState usual = new UsualState(run.usual().states());
        differences = usual.differences(run.state());
        Optional<MadeCalls> made = MadeCalls.of(run, record);
        statesBeforeNextCall = made.flatMap(MadeCalls::statesBeforeNext);
        askedDifferences = new UsualState(askedStates())
                .differences(
                        run.state(),
                        input.placesWithLessInput(),
                        statesBeforeNextCall.isPresent() ? LongUnaryOperator.identity() : askedShare());
        // If work is missing, a row with the earlier message shows only that the later message is lost.
        reordering = Reordering.of(usual.samples(), run.state(), traces().trails())
                .filter(pair ->
                        pair.cause() != Reordering.Cause.WORK || askedWorkLeft().isEmpty());
        detour = detourBeside(usual);
        conduct = lossOfData().isPresent() ? Conduct.UNKNOWN : CallRules.conduct(this, record, made);
        decisive = lossOfData()
                .map(fault -> new EmptyServer(
                                record.steps(),
                                fault.requireHit().call(),
                                Objects.requireNonNullElse(fault.recoveredNanos(), thrown.nanos()),
                                thrown.nanos())
                        .stop())
                .orElse(conduct.decisive());
    }

    private Optional<FaultRecord> lossOfData() {
        return run.fired().stream()
                .filter(fault -> fault.requireHit().has(FaultType.Trait.LOSES_DATA))
                .reduce((earlier, later) -> later);
    }

    /** {@return the conclusions; empty if the run has passed} */
    public static Optional<FailedTest> of(RunRecord run) {
        return Optional.ofNullable(run.failure()).map(failure -> new FailedTest(run, failure));
    }

    /** {@return whether a failure stands, whatever the application does later} */
    public static boolean isFact(Failure thrown) {
        Ending ending = endingOf(thrown);
        return ending == Ending.CHECK_FAILED || ending == Ending.CRASHED;
    }

    /** {@return all that the judge learns} */
    public Evidence evidence() {
        return evidence(mayComeFromInput());
    }

    /** {@return the same for a further run of a confirmed find, whose confirmation has shown that the faults spare the input of the test} */
    public Evidence evidenceOfSparedInput() {
        return evidence(false);
    }

    private Evidence evidence(boolean hasHitInput) {
        return new Evidence(
                isExplainedByChangedData() ? Evidence.Faults.LOST_ONLY_DATA : Evidence.Faults.of(run),
                ending(),
                thrown.symptom(),
                hasHitInput || (thrown.isFromOwnCall() && ending() != Ending.CRASHED) || isOnlyRedeliveredToTest(),
                hasWorkedOn() || isCutOff(),
                conduct.isHonest(),
                !missingWork.isEmpty(),
                findings().keySet().stream().map(FindingName::toString).toList(),
                decisive.<List<Difference>>map(List::of).orElseGet(this::withoutDetour));
    }

    /** A test fails if it misses deleted data, or if it meets the work for an added message. */
    private boolean isExplainedByChangedData() {
        boolean addsInput = run.hits().stream().anyMatch(hit -> hit.has(FaultType.Trait.ADDS_INPUT));
        boolean harmsOtherInput = askedDifferences.stream()
                .anyMatch(each -> each.harm() == Difference.Harm.LOST || each.harm() == Difference.Harm.STUCK);
        return ending() != Ending.CRASHED
                && ((lossOfData().isPresent() && decisive.isEmpty()) || (addsInput && !harmsOtherInput));
    }

    /** A moved message does not excuse a failure if it has come back and has done harm. */
    private List<Difference> withoutDetour() {
        return detour.isEmpty()
                ? differences
                : differences.stream()
                        .filter(each -> each.harm() != Difference.Harm.MOVED)
                        .toList();
    }

    /** {@return a place, such as a retry topic, in which the earlier message of the {@link #reordering} has waited before it overwrote the later message} */
    public Optional<Place> detour() {
        return detour;
    }

    /** If the later message lies aside too, the older value shows only that its work is not done. */
    private Optional<Place> detourBeside(UsualState usual) {
        if (!missingWork.isEmpty() || differences.stream().noneMatch(each -> each.harm() == Difference.Harm.MOVED)) {
            return Optional.empty();
        }
        return reordering
                .filter(pair -> pair.hasLeftOlderValue()
                        && usual.placeAside(run.state(), pair.later()).isEmpty())
                .flatMap(pair -> usual.placeAside(run.state(), pair.earlier()));
    }

    /** {@return the evidence as the user reads it} Work is not lost if the test has failed before it has asked for this work. */
    public Evidence withoutUnaskedWork() {
        if (decisive.isPresent() || conduct.isHonest()) {
            return evidence()
                    .with(false, decisive.<List<Difference>>map(List::of).orElse(conduct.remarks()));
        }
        Evidence asked = evidence().with(!askedWorkLeft().isEmpty(), askedDifferences);
        return FindKind.of(asked) == FindKind.WRONG
                ? asked.with(
                        false,
                        Stream.concat(reordering.stream(), askedDifferences.stream())
                                .toList())
                : asked;
    }

    /**
     * Returns the harm that only the steps show.
     *
     * @param ofData the kind that the data alone shows
     */
    public Optional<HarmOfSteps> harmOfSteps(FindKind ofData) {
        return decisive.isPresent() ? Optional.empty() : HarmOfSteps.of(this, ofData);
    }

    private LongUnaryOperator askedShare() {
        return thrown.line() < run.usual().lineAfterLoops() ? input.shareOfRounds() : LongUnaryOperator.identity();
    }

    /** {@return the kinds of work that the test has asked for, and that the run lacks} */
    public List<WorkKind> askedWorkLeft() {
        boolean lacksOnlyLaterCalls = statesBeforeNextCall.isPresent()
                && askedDifferences.stream()
                        .noneMatch(each -> each.harm() == Difference.Harm.LOST || each.harm() == Difference.Harm.STUCK);
        return lacksOnlyLaterCalls ? List.of() : MissingWork.of(run.usual(), run.counts(), askedShare());
    }

    /** {@return the states without faults, before the first call that the test has no longer made} */
    List<State> askedStates() {
        return statesBeforeNextCall.orElse(run.usual().states());
    }

    /** {@return the differences from the work that the test has asked for} */
    List<Difference> askedDifferences() {
        return askedDifferences;
    }

    /** {@return two messages that have changed places} */
    public Optional<Reordering> reordering() {
        return reordering;
    }

    /** {@return a request that a server has refused since the first fault, because it lacks a group, a script or an offset} */
    public Optional<StepName> lastingRefusal() {
        return times.hits()
                .findFirst()
                .flatMap(hit -> new EmptyServer(record.steps(), hit.call(), hit.nanos(), thrown.nanos())
                        .refusedMoments()
                        .findFirst());
    }

    /** {@return the record from which the conclusions come} */
    public RunRecord run() {
        return run;
    }

    /** {@return the times of the failure, the faults and the steps} */
    public FailureTimes times() {
        return times;
    }

    /** {@return the traces in the history and on the servers} */
    public Traces traces() {
        return record.traces();
    }

    /** {@return the differences of the state at rest} */
    public List<Difference> differences() {
        return differences;
    }

    /** {@return whether the servers have given up a message during a long fault, which real servers would still keep} */
    public boolean hasMetShortTimers() {
        return times.hits().anyMatch(Hit::lastsLong)
                && traces().givenUpCount() > run.usual().givenUpCount();
    }

    /** {@return the stories of the findings that only this run has, by their names} */
    public Map<FindingName, String> findings() {
        Map<FindingName, String> findings = new LinkedHashMap<>(traces().findings());
        findings.keySet().removeAll(run.usual().findings());
        if (missingWork.isEmpty()) {
            times.zombieEffect().ifPresent(story -> findings.put(FindingName.of(FindingName.ZOMBIE), story));
            times.repeatedDelivery()
                    .ifPresent(delivery -> findings.put(
                            FindingName.of(FindingName.REPEATED_DELIVERY), "a " + delivery + " has come again"));
            // A doubled increment leaves a wrong number, and no doubled value.
            times.repeatedWrite()
                    .filter(any -> differences.stream().anyMatch(each -> each.harm() == Difference.Harm.WRONG))
                    .ifPresent(write -> findings.put(
                            FindingName.of(FindingName.REPEATED_WRITE),
                            "a server has executed " + write + " more often"));
        }
        return findings;
    }

    /** {@return how the test has ended} */
    public Ending ending() {
        Ending known = endingOf(thrown);
        if (known != Ending.FAILED) {
            // Production starts a process again that has failed at its start.
            return known == Ending.CRASHED && times.hits().anyMatch(Hit::isAtStart) ? Ending.GOT_ERROR : known;
        }
        if (lastWait == Waits.End.RAN_OUT) {
            return Ending.WAIT_RAN_OUT;
        }
        if (thrown.isFromClient()) {
            return Ending.GOT_ERROR;
        }
        // If the data is right, the test's own consumer is to blame.
        if (lastWait == Waits.End.SLEPT_UNTIL_REST
                || (lastWait == Waits.End.POLLED_AT_REST && !differences.isEmpty())) {
            return Ending.FAILED_AT_REST;
        }
        if (lastWait == Waits.End.UNHELD && times.hasWaited()) {
            return Ending.WAIT_RAN_OUT;
        }
        return times.hits().anyMatch(hit -> hit.failsCall() && !times.isAnsweredLater(hit))
                ? Ending.GOT_ERROR
                : Ending.FAILED;
    }

    /** {@return what the exception alone says} */
    private static Ending endingOf(Failure thrown) {
        Ending ofCheck = thrown.anomalies().stream().allMatch(CauseCheck.MISSING::equals)
                ? Ending.WAIT_RAN_OUT
                : Ending.CHECK_FAILED;
        return switch (thrown.origin()) {
            case TEST -> thrown.anomalies().isEmpty() ? Ending.FAILED : ofCheck;
            case WATCHDOG -> Ending.WAIT_RAN_OUT;
            case APPLICATION -> Ending.CRASHED;
        };
    }

    /** {@return whether the test has waited in vain for some work} */
    public boolean hasWaited() {
        return ending() == Ending.WAIT_RAN_OUT || (ending() == Ending.FAILED_AT_REST && !missingWork.isEmpty());
    }

    private boolean hasWorkedOn() {
        Long lastNanos = record.waits().lastProgressNanos();
        return !isFact(thrown) && lastNanos != null && lastNanos - thrown.nanos() > 0;
    }

    /** The silence of an application that the test has closed during a fault says nothing. */
    private boolean isCutOff() {
        return !record.test().keepsApplication()
                && run.fired().stream().anyMatch(fault -> fault.wasCutShort() || fault.wasCheckedEarly());
    }

    /** A server may deliver a message twice, and a listener of the test is not the application. */
    private boolean isOnlyRedeliveredToTest() {
        return (record.test().hasOnlyListenersOfTest() || lastWait == Waits.End.POLLED_AT_REST)
                && thrown.anomalies().isEmpty()
                && differences.isEmpty()
                && missingWork.isEmpty();
    }

    private boolean mayComeFromInput() {
        return Collections.disjoint(thrown.anomalies(), CauseCheck.WRONG_WITH_ANY_INPUT)
                && (input.mayHaveHitTheTest(run.hits()) || input.mayHaveLostInput(run.hits(), missingWork));
    }

    /**
     * {@return a text that is equal for two failures only if they leave the same work undone, after faults of the same part of the world} A lost
     * message and a forgotten write are different bugs.
     */
    public String signature() {
        if (decisive.isPresent()) {
            return decisive.get().signature();
        }
        boolean isStall = hasWaited();
        return String.join(
                "|",
                thrown.symptom(),
                times.hits().map(Hit::part).distinct().collect(Collectors.joining()),
                isStall
                        ? missingWork.stream()
                                .findFirst()
                                .map(WorkKind::toString)
                                .orElse("")
                        : "",
                Boolean.toString(
                        isStall && differences.stream().anyMatch(each -> each.harm() == Difference.Harm.STUCK)),
                Boolean.toString(isStall && traces().hasLoss()));
    }
}
