package io.embeddedcluster.internal.explore.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.setting.Failures;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SummaryFileTest {

    /** Users keep such files. Never change this text; add another text for a new version. */
    private static final String VERSION_1 = """
            {
              "format": "embedded-cluster-exploration",
              "version": 1,
              "test": "shop.ShopTest#counts",
              "shard": "2/2",
              "runs": 5,
              "millis": 7250,
              "cases": [
                {
                  "name": "lose-answer then close-after at the middle INCR of key größe",
                  "faults": [
                    {
                      "moment": "INCR of key größe",
                      "call": 2,
                      "fault": "lose-answer"
                    },
                    {
                      "moment": "INCR of key größe",
                      "call": 3,
                      "fault": "close-after"
                    }
                  ],
                  "result": "FOUND",
                  "failure": "expected: <3> but was: <5>"
                }
              ]
            }
            """;

    /** As {@link #VERSION_1}, with the fields that d65314a3 has added. */
    private static final String VERSION_1_OF_D65314A3 = """
            {
              "format": "embedded-cluster-exploration",
              "version": 1,
              "test": "shop.ShopTest#counts",
              "shard": "1/1",
              "runs": 5,
              "millis": 7250,
              "remarks": [
                "Beyond its plan, this exploration has left 3 cases untried."
              ],
              "untriedKinds": [
                "kills, because the test has no instance"
              ],
              "bySwitch": true,
              "cases": [
                {
                  "name": "lose-answer at the middle INCR of key count",
                  "faults": [
                    {
                      "moment": "INCR of key count",
                      "call": 2,
                      "fault": "lose-answer"
                    }
                  ],
                  "result": "FOUND",
                  "failure": "expected: <3> but was: <2>",
                  "class": "DEADLINE",
                  "reason": "DEADLINE",
                  "signature": "line 7",
                  "notes": [
                    "a key was written twice"
                  ]
                },
                {
                  "name": "close-after at the last INCR of key count",
                  "faults": [
                    {
                      "moment": "INCR of key count",
                      "call": 3,
                      "fault": "close-after"
                    }
                  ],
                  "result": "NOT_TRIED",
                  "failure": "",
                  "class": "NOT_TRIED",
                  "reason": "NOT_TRIED",
                  "triedAgo": 2
                }
              ]
            }
            """;

    @TempDir
    private Path folder;

    private Summary read(String text) throws IOException {
        return SummaryFile.read(Files.writeString(folder.resolve("a" + SummaryFile.ENDING), text));
    }

    @Test
    void firstVersionOpensWhole() throws IOException {
        assertThat(SummaryFile.json(read(VERSION_1))
                        .replace(",\n      \"class\": \"VIOLATION\",\n      \"reason\": \"VIOLATION\"", ""))
                .isEqualTo(VERSION_1);
        assertThat(SummaryFile.json(read(VERSION_1_OF_D65314A3))).isEqualTo(VERSION_1_OF_D65314A3);
    }

    @ParameterizedTest
    @MethodSource("io.embeddedcluster.internal.explore.judge.Result#all")
    void eachResultComesBackAndHasANameThatTheFirstReadersKnow(Result result) throws IOException {
        Summary.Row row = new Summary.Row(
                "case",
                List.of(new ArmedFault.Aim("SET", 1, "outage")),
                result,
                "",
                List.of("a note"),
                "line 7",
                "Cart.add(Cart.java:9)",
                0);
        Summary summary = new Summary(
                "test", Shard.WHOLE, 3, Duration.ZERO, List.of(row), "", "", List.of(), List.of("kills"), true);

        assertThat(read(SummaryFile.json(summary))).isEqualTo(summary);
        assertThat(SummaryFile.json(summary))
                .containsPattern(
                        "\"result\": \"(PASSED|FOUND|SAME_FAILURE|NOT_REPEATED|REACHED_THE_TEST|JUDGED_EARLY|UNKNOWN|NOT_REACHED|NOT_TRIED|SPARED)\"");
    }

    @Test
    void theReferenceHasEachFieldAndEachClassOfResults() throws IOException {
        List<Summary.Row> rows = Result.all().stream()
                .map(result -> new Summary.Row("a", List.of(), result, "a", List.of("a"), "a", "a", 1))
                .toList();
        String json = SummaryFile.json(
                new Summary("a", Shard.WHOLE, 3, Duration.ZERO, rows, "a", "a", List.of("a"), List.of("a"), true));
        String page = Files.readString(Path.of("..", "docs", "reference", "formats.md"));

        assertThat(find("(?m)(?:^\\||\\G,) `(\\w+)`", page)).isEqualTo(find("\"(\\w+)\":", json));
        assertThat(find("`([A-Z_]+)`", page)).containsAll(find("\"(?:class|result)\": \"(\\w+)", json));
    }

    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    @Test
    void flakyTestOfOneShardFailsTheMergedExploration() throws IOException {
        String passed = VERSION_1.replace("FOUND", "PASSED");
        Summary flaky = read(passed.replace("\"2/2\"", "\"2/2\", \"flaky\": \"FLAKY  It fails.\""));
        Summary whole = Merger.merge(List.of(read(SummaryFile.json(flaky)), read(passed.replace("2/2", "1/2"))))
                .getFirst();

        assertThat(whole.verdict()).startsWith("1 bug (flaky).");
        assertThat(whole.complaint(Failures.DEFAULT)).contains("FLAKY  It fails.");
        assertThat(whole.complaint(Failures.parse("none"))).isEmpty();
    }

    @Test
    void mergedExplorationWithoutAJudgedCaseFailsUnlessTheSwitchHasMadeIt() throws IOException {
        String unknown = VERSION_1.replace("FOUND", "NOT_REACHED");
        Summary whole = Merger.merge(List.of(read(unknown), read(unknown.replace("2/2", "1/2"))))
                .get(0);

        assertThat(read(unknown).complaint(Failures.DEFAULT)).isEmpty();
        assertThat(whole.complaint(Failures.DEFAULT))
                .get()
                .asString()
                .contains("no case could be judged: the fault did not come, or had nothing to act on (2).");
        assertThat(read(unknown.replace("\"2/2\"", "\"1/1\", \"bySwitch\": true"))
                        .complaint(Failures.DEFAULT))
                .isEmpty();
    }

    @Test
    void fileOfAnEditorOfWindowsAndUnknownFieldsChangeNothing() throws IOException {
        assertThat(read("\uFEFF" + VERSION_1.replace("\n", "\r\n").replace("\"runs\"", "\"later\": [], \"runs\"")))
                .isEqualTo(read(VERSION_1));
    }

    @Test
    void damagedOrNewerFileIsRefusedByName() {
        Stream.of(
                        "",
                        "[]",
                        VERSION_1.substring(0, 200),
                        VERSION_1.replace("\"version\": 1", "\"version\": 2"),
                        VERSION_1.replace("FOUND", "GONE"),
                        VERSION_1.replace("\"runs\": 5", "\"runs\": null"),
                        VERSION_1.replace("shard", "part"))
                .forEach(text -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> read(text))
                        .withMessageContaining("a.exploration.json: ")
                        .withMessageEndingWith(
                                "(expected: a whole file of the format embedded-cluster-exploration, version 1)"));
    }

    @Test
    void mergeAddsTheShardsAndRefusesAShardTwice() throws IOException {
        Summary second = read(VERSION_1);
        Summary first =
                read(VERSION_1.replace("2/2", "1/2").replace("FOUND", "PASSED").replace("7250", "9000"));

        assertThat(Merger.merge(List.of(second, first)))
                .singleElement()
                .satisfies(
                        whole -> assertThat(whole.text())
                                .startsWith(
                                        "Exploration of shop.ShopTest#counts: 1 bug.\n2 cases in 9 s: 1 passed, 1 with a bug, 0 not judged, 0 not tried.\nBug: expected: <3> but was: <5>\n"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Merger.merge(List.of(first, second, second)))
                .withMessageContaining("[1/2, 2/2, 2/2]");
    }

    @Test
    void refusalSaysWhatTheUserCanDo() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(VERSION_1 + "and more"))
                .withMessageContaining("it is damaged at line ")
                .withMessageNotContaining("JsonReader");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(VERSION_1.replace("\"version\": 1", "\"version\": 2")))
                .withMessageContaining("upgrade the testkit");
    }

    @Test
    void mergeCountsTheBugOfTwoShardsOnce() throws IOException {
        String second = VERSION_1.replace("\"result\"", "\"signature\": \"line 7\", \"result\"");
        String first = second.replace("2/2", "1/2");

        assertThat(Merger.merge(List.of(read(first), read(second))).get(0).lastLine())
                .isEqualTo("Result: 1 bug.");
        assertThat(Merger.merge(List.of(read(first.replace("line 7", "line 8")), read(second)))
                        .get(0)
                        .lastLine())
                .isEqualTo("Result: 2 bugs.");
    }
}
