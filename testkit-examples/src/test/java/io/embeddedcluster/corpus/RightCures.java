package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sections of {@code docs/mistakes.md} whose advice corrects an entry (model-labelled). A find may have no cure, but it must have no other cure.
 * The file has one line for each entry with such a section. A nested variant of an entry has the cures of this entry.
 */
final class RightCures {

    private static final Path FILE = Path.of("src", "test", "resources", "corpus-cures.txt");
    private static final Pattern SECTION = Pattern.compile("\n  Cure .*#([a-z-]+)");

    private RightCures() {}

    static void assertNoFindHasAnother(Class<?> entry) throws IOException {
        String name = Corpus.name(entry.getNestHost());
        List<String> right = Files.readAllLines(FILE).stream()
                .filter(line -> line.startsWith(name + " "))
                .flatMap(line -> Stream.of(line.split(" ")).skip(1))
                .toList();
        assertThat(Corpus.lastCases(entry))
                .allSatisfy(row -> assertThat(
                                SECTION.matcher(row.failure()).results().map(cure -> cure.group(1)))
                        .as("the cure of %s: %s", Corpus.name(entry), row.failure())
                        .allMatch(right::contains));
    }
}
