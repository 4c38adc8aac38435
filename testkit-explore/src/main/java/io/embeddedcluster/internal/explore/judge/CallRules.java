package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.judge.DataOfCalls.Extent;
import io.embeddedcluster.internal.explore.record.Answer.Comparison;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.TestReads;
import io.embeddedcluster.internal.moment.Hit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges the calls of a failed test by their answers and their work. */
final class CallRules {

    private final FailedTest failed;
    private final FailureRecord record;
    private final Optional<MadeCalls> made;
    private final List<MadeCall> all;
    private final List<MadeCall> writing;
    private final Optional<DataOfCalls> data;
    /** A wait that ends at rest without its result is a find by itself, unless the application has said why. */
    private final boolean hasWaited;

    private CallRules(FailedTest failed, FailureRecord record, Optional<MadeCalls> made) {
        this.failed = failed;
        this.record = record;
        this.made = made;
        all = made.map(MadeCalls::all).orElse(List.of());
        writing = made.map(MadeCalls::writing).orElse(List.of());
        data = made.filter(_ -> !writing.isEmpty())
                .map(calls -> new DataOfCalls(
                        failed.run().usual(), calls, failed.run().state()));
        hasWaited =
                failed.ending() == Evidence.Ending.WAIT_RAN_OUT || failed.ending() == Evidence.Ending.FAILED_AT_REST;
    }

    // Reference exploration#the-answer-of-a-call: the same answer as without faults | all of it | the answer is right,
    // and the test goes on
    // Reference exploration#the-answer-of-a-call: the same answer as without faults | only a part, or nothing | the bug
    // `LOST`: the caller believes that the work is done
    // Reference exploration#the-answer-of-a-call: an error: an exception, or the HTTP status 408, 429 or 5xx | all of
    // it, or nothing | passed: after an error, the caller must expect both outcomes
    // Reference exploration#the-answer-of-a-call: a refusal: `false`, `null`, an empty `Optional`, or a 4xx status
    // other than 408 and 429 | all of it | the bug `WRONG`: the caller believes that nothing has happened
    // Reference exploration#the-answer-of-a-call: a refusal such as `false`, or any other answer that differs from the
    // run without faults | nothing | passed
    // Reference exploration#the-answer-of-a-call: an error, a refusal, or any other answer that differs from the run
    // without faults | only a part | the testkit repeats the call, and reports the bug `HALF DONE` unless this
    // completes the work
    static Conduct conduct(FailedTest failed, FailureRecord record, Optional<MadeCalls> made) {
        boolean seesData = Stream.concat(Stream.of(failed.run().state()), failed.askedStates().stream())
                .allMatch(State::hasStores);
        if (!seesData || FailedTest.isFact(record.thrown())) {
            return Conduct.UNKNOWN;
        }
        CallRules rules = new CallRules(failed, record, made);
        return rules.data
                .flatMap(known -> rules.ofSilentLoss(known).or(() -> rules.ofFailedWrite(known)))
                .or(() -> DeadLetter.conduct(failed))
                .or(rules::ofFailedRead)
                .or(rules::ofFallback)
                .or(rules::ofOverwrite)
                .orElse(Conduct.UNKNOWN);
    }

    // Reference exploration#a-call-whose-work-is-missing: The called method has no parameters. It finds its work
    // itself, so its next call can do the rest.
    /** A later call can say no because the work is missing, as a call that takes a message. */
    private Optional<Conduct> ofSilentLoss(DataOfCalls known) {
        List<MadeCall> unusual =
                writing.stream().filter(call -> call.answer().isUnusual()).toList();
        if (hasWaited || unusual.stream().anyMatch(call -> call.hasMetFault() || call.answer() == Comparison.ERROR)) {
            return Optional.empty();
        }
        return writing.stream()
                .filter(call ->
                        call.answer() == Comparison.USUAL && !call.isJob() && (unusual.isEmpty() || call.hasMetFault()))
                .sorted(Comparator.comparing(call -> !call.hasMetFault()))
                .flatMap(call -> known.lossOf(call, unusual).stream())
                .filter(loss -> (loss.isRead() || !record.thrown().isFromClient()) && !mayStillCome(loss.isWhole()))
                .filter(loss -> !mayFillCache(loss.missing()))
                .findFirst()
                .map(Conduct::decidedBy);
    }

    // Reference exploration#a-call-whose-work-is-missing: The missing data is a key that the application had tried to
    // read before, without finding it. Such a key probably belongs to a cache, and a cache may drop a write.
    /** A cache writes a key that it has looked for in vain. It may drop this write, because the next call makes up for it. */
    private boolean mayFillCache(PartOfWork missing) {
        return missing.isAdded()
                && missing.place().kind() == Place.Kind.KEY
                && failed.run().usual().works().getFirst().counts().keySet().stream()
                        .anyMatch(work -> work instanceof StepName step
                                && step.isInVain()
                                && TestReads.isSame(step.target(), missing.place()));
    }

    // Reference exploration#calls-that-the-testkit-cannot-judge: If your application works in the background, the
    // testkit judges calls only if Spring or [the testkit](../faults.md#kill-your-application) has started the
    // application. Otherwise the failed test may have closed the application before its work was done.
    /** The failed test may have closed an application that would still do the missing work. A job in the background needs a first part of it. */
    private boolean mayStillCome(boolean lacksAllWork) {
        Set<WorkKind> background = failed.run().usual().background();
        return !record.test().keepsApplication()
                && (made.orElseThrow().hasLaterWork()
                        || (!lacksAllWork && (background == null || !background.isEmpty())));
    }

    // Reference exploration#a-call-that-has-failed-halfway: the called method has no parameters, like a job that sends
    // the rows of an outbox table | Such a method finds its work itself, so its next call can do the rest
    private Optional<Conduct> ofFailedWrite(DataOfCalls known) {
        List<MadeCall> suspects = suspects();
        if (suspects.isEmpty()) {
            return Optional.empty();
        }
        MadeCall call = suspects.getFirst();
        boolean isError = call.answer() == Comparison.ERROR;
        return switch (known.extentOfFirst(suspects)) {
            case Extent.Undone(boolean hasWork) ->
                honestIf(explainsFailure(call) && (hasWork || !hasWaited), List.of());
            case Extent.Whole _ when isError -> honestIf(explainsFailure(call) && !hasWaited, List.of());
            case Extent.Whole _ -> denial(call, known);
            case Extent.Half(HalfOfCall parts)
            when call.isJob() -> honestIf(isError && explainsFailure(call), List.of(parts));
            case Extent.Half(HalfOfCall parts) ->
                Optional.of(Conduct.decidedBy(parts))
                        .filter(_ -> !mayStillCome(false) && (call.answer().isUnusual() || !hasWaited));
            case Extent.Handled(Difference change) ->
                honestIf(isError && explainsFailure(call) && failed.findings().isEmpty(), List.of(change));
            case Extent.Unclear _ -> Optional.empty();
        };
    }

    /** {@return the calls that have failed; else one call that may have failed} */
    private List<MadeCall> suspects() {
        List<MadeCall> certain = writing.stream().filter(MadeCall::hasFailed).toList();
        return certain.isEmpty()
                ? Stream.concat(
                                writing.stream().filter(call -> call.answer() == Comparison.OTHER),
                                Stream.of(writing.getLast()).filter(call -> call.answer() == Comparison.UNKNOWN))
                        .limit(1)
                        .toList()
                : certain;
    }

    /** An old connection can give an error after the fault. But a late refusal, or a wait in vain, can come from an application that never recovers. */
    private boolean explainsFailure(MadeCall call) {
        boolean isStuck =
                hasWaited && failed.askedDifferences().stream().anyMatch(each -> each.harm() == Difference.Harm.STUCK);
        return call.answer().isUnusual()
                && (call.hasMetFault() || (call.answer() == Comparison.ERROR && !hasWaited))
                && !made.orElseThrow().hasRepeatedFailure()
                && !isStuck;
    }

    private static Optional<Conduct> honestIf(boolean isHonest, List<Difference> remarks) {
        return Optional.of(Conduct.honest(remarks)).filter(_ -> isHonest);
    }

    /** Each other answer than a plain no can mean that the application does not know the outcome. */
    private Optional<Conduct> denial(MadeCall call, DataOfCalls known) {
        return known.workOf(call)
                .filter(_ -> call.answer() == Comparison.REFUSAL
                        && call.hasMetFault()
                        && !call.isJob()
                        && !hasWaited
                        && !mayStillCome(false))
                .map(done -> new DeniedSuccess(
                        call.name(), String.join("", call.own().answer().parts()), done))
                .map(Conduct::decidedBy);
    }

    /** The error has come from a call that changes no data, or from no call that the testkit knows. */
    private Optional<Conduct> ofFailedRead() {
        FailureRecord.Failure thrown = record.thrown();
        boolean hasError = thrown.isFromClient()
                || all.stream().anyMatch(call -> call.answer() == Comparison.ERROR && call.hasMetFault())
                || (thrown.isFromApplication() && failed.run().hits().stream().allMatch(Hit::failsRead));
        boolean isAsAsked = failed.askedDifferences().isEmpty()
                || data.filter(DataOfCalls::isAsAfterLastCall).isPresent();
        return honestIf(
                hasError
                        && isAsAsked
                        && !hasWaited
                        && writing.stream().noneMatch(MadeCall::hasFailed)
                        && made.filter(MadeCalls::hasRepeatedFailure).isEmpty(),
                List.of());
    }

    private Optional<Conduct> ofFallback() {
        boolean hasOtherAnswer = !hasWaited
                && all.stream()
                        .anyMatch(call ->
                                call.hasMetFault() && call.answer().isUnusual() && call.answer() != Comparison.ERROR);
        return Fallback.of(failed, hasOtherAnswer).map(Conduct::decidedBy);
    }

    private Optional<Conduct> ofOverwrite() {
        boolean isSilent = !writing.isEmpty()
                && writing.stream().allMatch(call -> call.answer() == Comparison.USUAL && !call.isJob());
        return Overwrite.of(failed)
                .filter(overwrite -> isSilent
                        && !hasWaited
                        && !mayStillCome(false)
                        && failed.run().usual().isRead(overwrite.value().place()))
                .map(Conduct::decidedBy);
    }
}
