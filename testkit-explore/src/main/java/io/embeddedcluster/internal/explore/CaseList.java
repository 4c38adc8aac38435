package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.agenda.Agenda;
import io.embeddedcluster.internal.explore.plan.agenda.EarlierResults;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.Tally;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The cases that an exploration counts, in its progress lines as in its summary. A case beyond the plan counts as soon as a build has tried it.
 *
 * @param spared the cases that may hit the input of the test
 */
record CaseList(List<Case> planned, List<Case> spared, Agenda agenda, EarlierResults earlier) {

    private static final JudgedCase UNTRIED = JudgedCase.of(Unjudged.NOT_TRIED, "");

    List<Summary.Row> rows(Map<Case, JudgedCase> results) {
        return Stream.concat(
                        withoutSpared(results).map(each -> earlier.row(each, results.getOrDefault(each, UNTRIED))),
                        spared.stream().map(each -> earlier.row(each, JudgedCase.of(Unjudged.SPARED, ""))))
                .toList();
    }

    ProgressLines.Counts counts(Map<Case, JudgedCase> results) {
        return new ProgressLines.Counts(
                results.values().stream().filter(CaseList::wasTried).count(),
                withoutSpared(results).count() + spared.size(),
                Tally.of(results.values().stream().map(JudgedCase::result)));
    }

    private Stream<Case> withoutSpared(Map<Case, JudgedCase> results) {
        return Stream.concat(
                planned.stream(),
                agenda.beyondPlan().stream()
                        .filter(each -> wasTried(results.getOrDefault(each, UNTRIED)) || earlier.haveTried(each)));
    }

    private static boolean wasTried(JudgedCase ended) {
        return ended.result() != Unjudged.NOT_TRIED;
    }
}
