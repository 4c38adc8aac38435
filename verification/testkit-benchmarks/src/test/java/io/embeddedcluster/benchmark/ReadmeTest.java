package io.embeddedcluster.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.benchmark.row.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReadmeTest {

    private static final Pattern FIRST_COLUMN = Pattern.compile("(?m)^\\| `([^`]+)`");

    @Test
    void tableNamesOnlyRowsThatCanBeMeasuredAgain() throws IOException {
        List<String> rows = Arrays.stream(Row.values()).map(Row::toString).toList();
        String page = Files.readString(Path.of("README.md"));
        assertThat(FIRST_COLUMN.matcher(page).results().map(row -> row.group(1)))
                .isSubsetOf(rows);
    }

    @Test
    void pageBeginsWithTenRowsOfItsTables() throws IOException {
        String page = Files.readString(Path.of("README.md"));

        assertThat(Highlights.of(page)).hasLineCount(12).doesNotContain("|  |").isSubstringOf(page);
    }

    /** Each figure has one source. */
    @Test
    void theReadmeOfTheProjectHasTheSameValues() throws IOException {
        String all = Files.readString(Path.of("README.md"));
        String project = Files.readString(Path.of("../../README.md"));
        Readme.SPEED.forEach((title, words) -> {
            String[] measured = row(all, title);
            String[] shown = row(project, words);
            assertThat(shown[1]).as(words).isEqualTo(measured[1]);
            assertThat(measured[2]).as(words).startsWith(shown[2] + " (");
        });
    }

    private static String[] row(String page, String title) {
        String line = page.lines()
                .filter(each -> each.contains("| " + title + " |"))
                .findFirst()
                .orElseThrow();
        return line.substring(line.indexOf(title)).split(" \\| ?", -1);
    }
}
