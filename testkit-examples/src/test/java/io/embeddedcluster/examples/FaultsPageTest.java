package io.embeddedcluster.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.support.DocumentedFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the tables of faults in the reference with the sources. Only running clusters can list their faults, so this test reads the text. */
class FaultsPageTest {

    @Test
    void theTablesAndTheSourcesNameTheSameFaults() throws IOException {
        Set<String> documented = DocumentedFaults.names();
        String sources = sourcesOfFaults();

        assertThat(documented).containsAll(find("FaultType\\.(?:before|after)\\(\\s*\"([a-z0-9-]+)\",", sources));
        assertThat(find("\"([a-z0-9-]+)\"", sources)).containsAll(documented);
    }

    private static String sourcesOfFaults() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path file : Repository.mainSources()) {
            String source = Files.readString(file);
            text.append(source.contains("FaultType") ? source : "");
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
