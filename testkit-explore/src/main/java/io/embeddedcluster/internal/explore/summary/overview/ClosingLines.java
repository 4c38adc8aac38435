package io.embeddedcluster.internal.explore.summary.overview;

import static io.embeddedcluster.internal.explore.summary.Summary.number;

import io.embeddedcluster.internal.explore.explain.FindText;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.Tally;
import io.embeddedcluster.internal.text.Shown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The block with which a build ends: what its explorations have judged, and which tests they have left out. */
record ClosingLines(List<Summary> summaries) {

    /** {@return one line with the sums, one line for each bug and for each undecided test, one line for all tests with the same reason, and a hint if the time was too short} */
    List<String> lines() {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        summaries.forEach(summary -> summary.whyUnexplored()
                .ifPresent(reason -> byReason.computeIfAbsent(reason, first -> new ArrayList<>())
                        .add(OverviewMarkup.name(summary))));
        List<String> lines = new ArrayList<>(List.of(sums()));
        summaries.forEach(summary -> summary.finds()
                .forEach(find ->
                        lines.add("Bug of " + OverviewMarkup.name(summary) + ": " + FindText.harm(find.failure()))));
        summaries.stream()
                .filter(Summary::isFlaky)
                .forEach(summary -> lines.add("Bug of " + OverviewMarkup.name(summary) + ": " + summary.flakiness()));
        summaries.forEach(summary -> summary.undecided()
                .ifPresent(failure -> lines.add("Undecided: " + OverviewMarkup.name(summary) + ": " + failure)));
        byReason.forEach(
                (reason, tests) -> lines.add("Not explored: " + String.join(", ", tests) + ", because " + reason));
        if (results().contains(Unjudged.NOT_TRIED) && Tally.of(summaries).bugCount() == 0) {
            lines.add(
                    "The untried cases can still show a bug. To try them, build again without \"clean\" (with --rerun if Gradle skips the tests), or raise embeddedcluster.explore.seconds.");
        }
        return lines.stream().map(Shown::line).toList();
    }

    private String sums() {
        long exploredCount =
                summaries.stream().filter(summary -> !summary.isWithoutResult()).count();
        Duration time = summaries.stream().map(Summary::time).reduce(Duration.ZERO, Duration::plus);
        return "Explored " + exploredCount + " of " + number(summaries.size(), "test") + " in " + time.toSeconds()
                + " s: " + Tally.of(summaries).words() + ". " + number(results().size(), "case") + ": "
                + Summary.byCategory(results());
    }

    private List<Result> results() {
        return summaries.stream().flatMap(Summary::results).toList();
    }
}
