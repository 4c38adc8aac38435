package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.agenda.OtherTests;
import io.embeddedcluster.internal.explore.run.FaultRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Purpose;
import io.embeddedcluster.internal.explore.run.Rehearsal;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.moment.ContextDeployments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A case whose first run has left a record. Each step returns the end of the case, or nothing if the case can still be a find. */
public final class Suspect {
    private final SearchParts search;
    private final BegunCase begun;
    private final Case planned;
    private final Outcome first;
    private final RunReport report;
    private final BooleanSupplier isShareOver;
    private Confirmation confirmation;

    /** Takes the outcome of the first run. */
    public Suspect(SearchParts search, BegunCase begun, Outcome first) {
        this.search = search;
        this.begun = begun;
        this.planned = begun.planned();
        this.first = first;
        this.report = first.runReport().orElseThrow();
        this.isShareOver = begun.way().beginShare(search.time());
        this.confirmation = new Confirmation(report.evidence(), false, List.of());
    }

    /** Asks the judge. The judge can need one more run, in which the request is lost instead of its answer. */
    public Optional<JudgedCase> unlessJudgeSuspectsBug() {
        if (!confirmation.suspicion().isFind()
                && Judge.of(report.evidence(), true).isFind()) {
            confirmation = new Confirmation(report.evidence(), bearsLostRequest(), List.of());
        }
        return confirmation.suspicion().isFind() ? Optional.empty() : Optional.of(end(saved(confirmation.suspicion())));
    }

    /** The repeat of a read cannot double any work. */
    private boolean bearsLostRequest() {
        return planned.withLostRequests()
                .filter(_ -> report.hits().stream().noneMatch(hit -> hit.call().role() == RequestRole.READS))
                .flatMap(other -> execute(FaultRun.further(other, search.baselines(), Purpose.COMPARE))
                        .runReport())
                .filter(other -> Judge.of(other.evidence(), false) == Judgment.PASSED)
                .isPresent();
    }

    /** Asks the user's accepted finds. */
    public Optional<JudgedCase> ifUserAcceptsIt() {
        return Stream.of(report.kind(), report.kindOfData())
                        .anyMatch(kind ->
                                search.spec().accepted().has(search.spec().test(), planned, kind))
                ? Optional.of(end(SetAside.ACCEPTED))
                : Optional.empty();
    }

    /** Asks the finds of this search and of other tests. */
    public Optional<JudgedCase> ifBugIsKnown() {
        search.bugs()
                .adoptFromOtherTest(bug(), confirmation.suspicion())
                .ifPresent(test -> search.incidents()
                        .remark("The case " + planned.words() + " fails like a bug of " + test + "."));
        return search.bugs().resultOf(report).map(this::end);
    }

    // Reference exploration#the-answer-of-a-call: A caller that gets an error can try again. So if a failed call has
    // done only half of its work, the testkit repeats the call after the recovery. If this completes the work without
    // duplicates, there is no bug. For example, the second call can store the remaining items of a list. For a message
    // that has ended as a dead letter, the testkit makes no second attempt.
    /** A caller that gets an error can call again. So half of the work is no bug if this repeat completes it, as with an idempotent batch. */
    public Optional<JudgedCase> ifRepeatCompletesWork() {
        boolean isCompleted = report.evidence().hasHalfOfCall()
                && execute(FaultRun.further(planned, search.baselines(), Purpose.REPEAT_CALLS))
                        .runReport()
                        .filter(again ->
                                !again.hits().isEmpty() && again.notes().isEmpty())
                        .filter(again ->
                                again.evidence().hasPassed() || again.evidence().isHonest())
                        .isPresent();
        return Optional.of(new JudgedCase(Judgment.REPORTED_FAILURE, first.text(), List.of(), "", first.page()))
                .filter(_ -> isCompleted);
    }

    // Reference exploration#a-test-that-fails-without-a-fault: the testkit stops and starts the Spring beans before the
    // test | Make sure that each bean [can start again after a stop](spring.md#restarts). Or leave out the fault that
    // restarts the beans, with `except = "restart-context"`
    // Reference exploration#a-test-that-fails-without-a-fault: the testkit replaces the Spring context before the test
    // | The test still uses beans of the old context. Reach the beans only through `@Autowired` fields, because the
    // fault [`replace-context`](spring.md#a-new-context) puts the new beans into these fields
    /**
     * Production never starts a stopped bean again, and has no test that keeps the beans of a dead application. So these faults show a bug only if the test
     * passes after the same fault without work.
     */
    public Optional<JudgedCase> ifSecondStartIsToBlame() {
        return ifTestFailsAfter(
                        ContextDeployments.RESTART, SetAside.STARTS_ONLY_ONCE, "its beans stop and start before it")
                .or(() -> ifTestFailsAfter(
                        ContextDeployments.REPLACEMENT,
                        SetAside.NEEDS_FIRST_CONTEXT,
                        "its context is replaced before it"));
    }

    private Optional<JudgedCase> ifTestFailsAfter(String deployment, SetAside reason, String condition) {
        boolean isBorne = report.hits().stream().noneMatch(hit -> hit.fault().equals(deployment))
                || execute(Rehearsal.after(deployment, search.baselines())).hasPassed();
        return isBorne ? Optional.empty() : Optional.of(endWithOtherCause(reason, condition));
    }

    // Reference exploration#a-test-that-fails-without-a-fault: the testkit [delays the last
    // message](faults-by-name.md#late-input) that the test sends | The test relies on the time of its sends, for
    // example because the application groups its messages by time. Let the test expect a result that does not depend on
    // this time
    /** A test can rely on the time of its sends, for example if the application groups its messages by time. */
    public Optional<JudgedCase> ifLateInputIsToBlame() {
        return planned.lateInput()
                .filter(send -> !execute(
                                Rehearsal.withLateInput(send.call(), report.delayOfInput(), search.baselines()))
                        .hasPassed())
                .map(_ -> endWithOtherCause(SetAside.ASSUMES_TIME, "its last message comes late"));
    }

    private JudgedCase endWithOtherCause(SetAside reason, String condition) {
        search.incidents().remark("The test also fails if " + condition + ".");
        return end(reason);
    }

    /** Repeats the case in turns with runs without faults, until chance cannot explain the failures. */
    public Optional<JudgedCase> unlessItComesAgain() {
        Optional<Result> result = resultSoFar();
        while (result.isEmpty()) {
            if (isPostponed()) {
                return Optional.of(end(SetAside.POSTPONED));
            }
            for (Outcome repeat : confirmation.isSteady(search.controls().counts()) ? remainingTurns() : oneTurn()) {
                if (repeat.runReport().isEmpty()) {
                    return Optional.of(search.incidents().withoutRecord(planned, repeat));
                }
                confirmation = confirmation.plus(repeat.runReport().get().evidence());
            }
            result = resultSoFar();
        }
        return result.map(this::saved).filter(any -> !any.isFind()).map(this::end);
    }

    private Optional<Result> resultSoFar() {
        return confirmation.result(search.controls().counts(), search.isTimeOver() || isShareOver.getAsBoolean());
    }

    private List<Outcome> oneTurn() {
        long turnNanos = System.nanoTime();
        CompletableFuture<Outcome> repeat = beginRepeat();
        search.controls().executeBeside(repeat, turnNanos, begun.way());
        return List.of(search.runs().await(repeat));
    }

    /** The runs that a steady find still needs are known, so no run waits for the end of an earlier turn. */
    private List<Outcome> remainingTurns() {
        ControlRunner controls = search.controls();
        Confirmation.Remainder remainder = confirmation.remainder(controls.counts(), controls.perTurn());
        List<CompletableFuture<Outcome>> repeats = new ArrayList<>();
        List<CompletableFuture<Outcome>> withoutFaults = new ArrayList<>();
        for (int index = 0; index < remainder.repeatCount() && !isPostponed(); index++) {
            repeats.add(beginRepeat());
            for (int count = 0; count < remainder.controlsAfter(index); count++) {
                withoutFaults.add(controls.begin(begun.way()));
            }
        }
        withoutFaults.forEach(controls::countWhenEnded);
        return repeats.stream().map(search.runs()::await).toList();
    }

    private CompletableFuture<Outcome> beginRepeat() {
        search.runs().awaitRoom(begun.way().width());
        return search.runs()
                .begin(begun.way().runner(), FaultRun.further(planned, search.baselines(), confirmation.nextPurpose()));
    }

    private boolean isPostponed() {
        return begun.way().postponesConfirmation(search.time());
    }

    // Reference exploration#a-test-that-fails-without-a-fault: the testkit injects no fault, and only lets time pass |
    // Some data expires while the test waits for the recovery. Give your keys and messages a longer lifetime
    /** Holds the test as long without a fault. A key can expire meanwhile, and no fault is to blame for this. */
    public Optional<JudgedCase> ifTimeIsToBlame() {
        boolean bearsHold = !report.wasHeld()
                || execute(new Rehearsal(search.baselines(), report.longestHold()))
                        .hasPassed();
        return bearsHold ? Optional.empty() : Optional.of(endWithOtherCause(SetAside.ASSUMES_TIME, "only time passes"));
    }

    /** Lets one more run explain the find and report it. */
    public JudgedCase show() {
        return new FindReporter(search, begun, report, confirmation)
                .execute()
                .orElseGet(() -> end(SetAside.NOT_IN_REAL_TIME));
    }

    /** Saves later tests the confirmation of this bug. */
    public void tellOtherTests() {
        search.suite().others().add(bug());
    }

    private OtherTests.Bug bug() {
        return new OtherTests.Bug(
                search.spec().test(), planned, confirmation.suspicion().category(), report.kind(), report.signature());
    }

    private Outcome execute(Run run) {
        return search.runs().execute(begun.way().runner(), run);
    }

    private Result saved(Result result) {
        new SavedCase(confirmation, search.controls().counts(), result.name(), report.record()).save(search.spec());
        return result;
    }

    private JudgedCase end(Result result) {
        boolean hasNotes =
                first.hasPassed() || result.category() == Result.Category.PASSED || result == Judgment.DIVERTED;
        String difference =
                hasNotes || report.notes().isEmpty() ? "" : Summary.DIFFERENCE + String.join("; ", report.notes());
        return new JudgedCase(
                result, first.text() + difference, hasNotes ? report.notes() : List.of(), "", first.page());
    }
}
