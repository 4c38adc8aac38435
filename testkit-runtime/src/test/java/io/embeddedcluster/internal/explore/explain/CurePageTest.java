package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CurePageTest {

    private static final String PAGE = "docs/mistakes.md";

    @Test
    void eachCureLinksToItsOwnSection() throws IOException {
        List<String> sections = Files.readAllLines(Path.of("..", PAGE)).stream()
                .filter(line -> line.startsWith("## "))
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replace("## ", PAGE + "#")
                        .replace(' ', '-'))
                .toList();

        assertThat(Stream.of(Cure.values()).map(cure -> cure.toString().replaceFirst(".*: ", "")))
                .containsExactlyInAnyOrderElementsOf(sections);
    }
}
