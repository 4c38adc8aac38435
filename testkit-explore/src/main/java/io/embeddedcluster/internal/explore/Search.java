package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.confirm.SearchParts;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.agenda.Agenda;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.text.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Begins the cases of an agenda until the time is over, as many at once as the way allows. Threading: the thread of the exploration. */
final class Search {
    private final SearchParts parts;
    private final CaseList cases;
    private final Agenda agenda;
    private final ProgressLines lines;
    private final List<CaseStory> open = new ArrayList<>();
    private final Map<Case, JudgedCase> results = new LinkedHashMap<>();
    private boolean isStopped;

    Search(SearchParts parts, CaseList cases, ProgressLines lines) {
        this.parts = parts;
        this.lines = lines;
        this.cases = cases;
        agenda = cases.agenda();
    }

    /** {@return the end of each case that has begun} */
    Map<Case, JudgedCase> run() {
        while (hasNextCase() && mayBeginCase()) {
            Case planned = agenda.take();
            if (agenda.canShowNews(planned)) {
                open.add(new CaseStory(parts, planned, parts.way()));
            }
        }
        while (!open.isEmpty()) {
            endNextCase();
        }
        results.forEach((planned, ended) -> parts.suite().others().add(planned, ended.result()));
        return results;
    }

    /** Ends cases until the way has room for one more run. An open case can still add cases to the agenda. */
    private boolean hasNextCase() {
        while (open.size() >= parts.way().width()
                || open.stream().anyMatch(story -> story.firstRun().isDone())) {
            endNextCase();
        }
        while (agenda.isEmpty() && !open.isEmpty()) {
            endNextCase();
        }
        return !agenda.isEmpty();
    }

    /** Even a test that is slower than the limit meets one fault. */
    private boolean mayBeginCase() {
        boolean isUrgent = agenda.hasUrgentCase() && !parts.suite().budget().isSpent();
        return !isStopped && (!parts.isTimeOver() || isUrgent || (results.isEmpty() && open.isEmpty()));
    }

    private void endNextCase() {
        lines.searches(cases.counts(results), parts.time().left());
        CaseStory story = takeNextOpen();
        Case planned = story.begun().planned();
        if (!parts.runs().await(story.firstRun()).hasPassed()) {
            lines.confirms(cases.counts(results), planned.words());
        }
        JudgedCase end = story.end(isStopped);
        Result result = end.result();
        Optional<RunReport> report = parts.runs().await(story.firstRun()).runReport();
        agenda.learn(planned, result, report);
        parts.pictures().add(Shown.line(planned.words()), end.picture(), result == Judgment.PASSED, result.isFind());
        results.put(
                planned, end.forSummary(report.flatMap(RunReport::lineAtFault).orElse("")));
        if (result.isFind() || result == SetAside.NOT_REPEATED) {
            parts.way().giveBack(parts.time(), story.begun().begin());
        }
        isStopped |=
                result == Unjudged.NOT_TRIED || (result.isFind() && parts.spec().endsAtFirstFind());
    }

    /** Of several cases that show one bug, the report has the first case of the plan, whichever worker was faster. */
    private CaseStory takeNextOpen() {
        parts.runs()
                .await(CompletableFuture.anyOf(
                        open.stream().map(CaseStory::firstRun).toArray(CompletableFuture<?>[]::new)));
        CaseStory ended = open.stream()
                .filter(story -> story.firstRun().isDone())
                .findFirst()
                .orElseThrow();
        CaseStory next = parts.runs().await(ended.firstRun()).hasPassed() ? ended : open.get(0);
        open.remove(next);
        return next;
    }
}
