package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.confirm.BegunCase;
import io.embeddedcluster.internal.explore.confirm.SearchParts;
import io.embeddedcluster.internal.explore.confirm.Suspect;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.run.FaultRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.way.Way;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import java.util.concurrent.CompletableFuture;

/**
 * The story of one case. Its first run leaves a record, the judge reads the record, further runs confirm a suspicion, and a last run explains
 * the find.
 *
 * <p>Threading: the thread of the exploration; the first run can have another thread.
 */
final class CaseStory {
    private final SearchParts search;
    private final BegunCase begun;
    private final CompletableFuture<Outcome> firstRun;

    /** Begins the first run. */
    CaseStory(SearchParts search, Case planned, Way way) {
        this.search = search;
        begun = new BegunCase(
                planned, way, search.runs().count() + 1, search.time().elapsed());
        FaultRun run = FaultRun.first(
                planned,
                search.baselines(),
                search.pictures().wantsPassed(),
                search.spec().records().isPresent());
        firstRun = search.runs().begin(way.runner(), run);
    }

    BegunCase begun() {
        return begun;
    }

    CompletableFuture<Outcome> firstRun() {
        return firstRun;
    }

    /** @param isSearchOver whether a failure gets no further run */
    JudgedCase end(boolean isSearchOver) {
        Outcome first = search.runs().await(firstRun);
        if (first.runReport().isEmpty()) {
            return withoutRecord(first, isSearchOver);
        }
        search.controls().countFirstRun(first);
        if (isSearchOver && !first.hasPassed()) {
            return JudgedCase.of(Unjudged.NOT_TRIED, "");
        }
        Suspect suspect = new Suspect(search, begun, first);
        JudgedCase end = suspect.unlessJudgeSuspectsBug()
                .or(suspect::ifUserAcceptsIt)
                .or(suspect::ifBugIsKnown)
                .or(suspect::ifRepeatCompletesWork)
                .or(suspect::ifSecondStartIsToBlame)
                .or(suspect::ifLateInputIsToBlame)
                .or(suspect::unlessItComesAgain)
                .or(suspect::ifTimeIsToBlame)
                .orElseGet(suspect::show);
        if (end.result().showsBug()) {
            suspect.tellOtherTests();
        }
        return end;
    }

    // Reference exploration#slower-modes: If a worker dies, runs out of memory or hangs, its present run has no result.
    // The testkit starts a new worker for the remaining runs.
    /** A run that has failed in a worker, outside of its test method, usually comes again in the JVM of the test, with the real clock. */
    private JudgedCase withoutRecord(Outcome first, boolean isSearchOver) {
        if (first.kind() == Outcome.Kind.LOST) {
            search.time().giveAllBack(begun.begin());
        }
        if (first.kind() == Outcome.Kind.FAILED_OUTSIDE
                && first.report().isEmpty()
                && search.runs().reasonToStop().isEmpty()) {
            search.incidents()
                    .remark("In a worker, " + begun.planned().words() + " has failed outside of the test method"
                            + first.inBrackets() + ", so this case has run again in the test's own JVM.");
            return new CaseStory(search, begun.planned(), search.way().withoutWorkers()).end(isSearchOver);
        }
        return search.incidents().withoutRecord(begun.planned(), first);
    }
}
