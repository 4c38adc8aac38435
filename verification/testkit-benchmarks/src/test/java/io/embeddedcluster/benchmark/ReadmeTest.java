package io.embeddedcluster.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.benchmark.growth.Scenario;
import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.row.Figure;
import io.embeddedcluster.benchmark.row.Row;
import io.embeddedcluster.benchmark.row.Unit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadmeTest {

    private static final Pattern FIRST_COLUMN = Pattern.compile("(?m)^\\| `([^`]+)`");

    @Test
    void tableNamesOnlyRowsThatCanBeMeasuredAgain() throws IOException {
        List<String> rows = Stream.concat(Arrays.stream(Row.values()), Arrays.stream(Scenario.values()))
                .map(Object::toString)
                .toList();
        String page = Files.readString(Path.of("README.md"));
        assertThat(FIRST_COLUMN.matcher(page).results().map(row -> row.group(1)))
                .isSubsetOf(rows);
    }

    /** Each figure has one source. */
    @Test
    void readmeOfTheProjectHasRowsOfTheTables() throws IOException {
        String page = Files.readString(Path.of("README.md"));

        assertThat(Highlights.of(page))
                .containsSubsequence("a suite", "death of a leader", "rolling restart")
                .isSubstringOf(Files.readString(Path.of("../../README.md")));
    }

    @Test
    void failoverIsHighlightedOnlyBesideShortTimeoutsAndWithItsJvms() {
        Results results = new Results();
        addFailovers(results, Peer.TESTKIT, 100, 200, 900);
        addFailovers(results, Peer.KAFKA, 9_000, 9_000);
        assertThat(MarkdownTable.of(results)).endsWith("| 200 ms | 9,000 ms (45×) | 2 to 3 |\n");
        assertThat(Highlights.of(MarkdownTable.of(results))).doesNotContain("death of a leader");

        addFailovers(results, Peer.KAFKA_SHORT, 600);

        assertThat(Highlights.of(MarkdownTable.of(results)))
                .endsWith("| 200 ms | 600 ms (3×) | Kafka 4.4 with short timeouts, 3 + 3 | 1 to 3 |\n");
    }

    private static void addFailovers(Results results, Peer peer, int... millis) {
        for (int value : millis) {
            results.add(
                    Row.FAILOVER,
                    peer,
                    new Figure("kill to next acknowledged record, sent each 10 ms", Unit.MILLIS, value));
        }
    }
}
