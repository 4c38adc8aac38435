package io.embeddedcluster.internal.explore.summary.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.summary.Summary;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClosingLinesTest {
    private static Summary summary(String test, String obstacle, Result... results) {
        List<Summary.Row> rows = Stream.of(results)
                .map(result -> new Summary.Row(
                        "a case",
                        List.of(),
                        result,
                        "LOST  Key cart lacks a coat. | CartTest.java:7 too few",
                        List.of(),
                        "",
                        0))
                .toList();
        return new Summary(test, Shard.WHOLE, 1, Duration.ofSeconds(2), rows, obstacle, List.of(), List.of(), true);
    }

    @Test
    void blockCountsEachBugOnceAndNamesEachTestWithoutAJudgedCase() {
        List<Summary> all = List.of(
                summary("shop.CartTest#adds", "", Judgment.PASSED, Judgment.VIOLATION, Unjudged.NOT_TRIED),
                summary("shop.CartTest#pays", "", SetAside.SAME_VIOLATION),
                summary("shop.ReportTest#sums", "it fails"),
                summary("shop.ReportTest#lists", "it fails"),
                summary("shop.MailTest#mails", "", Judgment.NO_WITNESS));

        assertThat(String.join("\n", new ClosingLines(all).lines())).startsWith("""
Explored 2 of 5 tests in 10 s: 1 bug, in 2 of 3 judged cases. 1 case was not judged, and 1 not tried.
Bug of CartTest#adds: LOST  Key cart lacks a coat.
Not explored: ReportTest#sums, ReportTest#lists, because it fails.
Not explored: MailTest#mails, because no case could be judged: failed, and no rule shows a bug (1).""");
    }

    @Test
    void greenBuildSaysHowToTryTheRest() {
        assertThat(new ClosingLines(List.of(summary("shop.CartTest#adds", "", Judgment.PASSED, Unjudged.NOT_TRIED)))
                        .lines())
                .last()
                .asString()
                .contains("build again", "embeddedcluster.explore.seconds");
        assertThat(new ClosingLines(List.of(summary("shop.CartTest#adds", "", Judgment.PASSED))).lines())
                .hasSize(1);
    }
}
