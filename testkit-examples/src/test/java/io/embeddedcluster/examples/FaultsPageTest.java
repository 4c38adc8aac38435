package io.embeddedcluster.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the tables of faults in the reference with the sources. Only running clusters can list their faults, so this test reads the text. */
class FaultsPageTest {

    private static final Path REPOSITORY = Path.of("..");

    @Test
    void theTablesAndTheSourcesNameTheSameFaults() throws IOException {
        String tables = Files.readString(REPOSITORY.resolve("docs/reference/faults-by-name.md"))
                .split("\n## Faults by name", -1)[1];
        String sources = sourcesOfFaults();

        assertThat(find("`([a-z-]+)`", tables))
                .containsAll(find("FaultType\\.(?:before|after)\\(\\s*\"([a-z-]+)\",", sources));
        assertThat(find("\"([a-z-]+)\"", sources)).containsAll(find("(?:\\||`,) `([a-z-]+)`(?=,| \\|)", tables));
    }

    private static String sourcesOfFaults() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> modules = Files.list(REPOSITORY)) {
            for (Path folder : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::exists)
                    .toList()) {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        String source = Files.readString(file);
                        text.append(source.contains("FaultType") ? source : "");
                    }
                }
            }
        }
        return text.toString();
    }

    private static List<String> find(String pattern, String text) {
        List<String> names = Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        assertThat(names).as(pattern).isNotEmpty();
        return names;
    }
}
