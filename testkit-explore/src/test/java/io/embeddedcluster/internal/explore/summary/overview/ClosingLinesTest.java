package io.embeddedcluster.internal.explore.summary.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClosingLinesTest {
    private static Summary summary(String test, String obstacle, Result... results) {
        List<Summary.Row> rows = Stream.of(results)
                .map(result -> new Summary.Row(
                        "a case",
                        List.of(new ArmedFault.Aim("SADD", 1, "outage")),
                        result,
                        "LOST  Key cart lacks a coat. | CartTest.java:7 too few",
                        List.of(),
                        "",
                        "",
                        0))
                .toList();
        return new Summary(test, Shard.WHOLE, 1, Duration.ofSeconds(2), rows, obstacle, "", List.of(), List.of(), true);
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
Explored 2 of 5 tests in 10 s: 1 bug and 1 undecided case. 5 cases: 1 passed, 2 with a bug, 1 not judged, 1 not tried.
Bug of CartTest#adds: LOST  Key cart lacks a coat.
Undecided: MailTest#mails: 1 case fails, and the testkit cannot tell why. After outage at SADD, call 1: LOST  Key cart lacks a coat. | CartTest.java:7 too few
Not explored: ReportTest#sums, ReportTest#lists, because it fails.
Not explored: MailTest#mails, because no case could be judged: failed, and no rule shows a bug (1).""");
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_WITNESS", "JUDGED_EARLY", "DIVERTED", "FLAKY"})
    void failureWithoutAVerdictIsNeverNoBug(Judgment undecided) {
        Summary summary = summary("shop.CartTest#adds", "", Judgment.PASSED, undecided);

        assertThat(List.of(summary.verdict(), summary.headline(), summary.lastLine()))
                .allSatisfy(line -> assertThat(line)
                        .containsIgnoringCase("undecided: 1 case fails")
                        .endsWith("CartTest.java:7 too few")
                        .doesNotContainIgnoringCase("no bug"));
        assertThat(new ClosingLines(List.of(summary)).lines().getFirst())
                .startsWith("Explored 1 of 1 test in 2 s: 1 undecided case. ");
    }

    @Test
    void failureOfTheTestsOwnCallLeavesNothingUndecided() {
        assertThat(summary("shop.CartTest#adds", "", Judgment.PASSED, Judgment.REACHED_THE_TEST)
                        .verdict())
                .isEqualTo("no bug.");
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
