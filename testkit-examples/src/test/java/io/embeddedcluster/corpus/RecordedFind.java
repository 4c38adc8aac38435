package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.plan.Case;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The find of the whole search of an entry. The file has one line for each entry: its name, and then the harm and the name of the case, or {@value #MISSED}.
 *
 * @param harm such as {@code LOST}
 */
record RecordedFind(String harm, String caseName) {

    private static final Path FILE = Path.of("src", "test", "resources", "corpus-finds.txt");
    private static final String VERSION = "version 1";
    private static final String MISSED = "missed";

    /** {@return the find; empty if the search misses the bug} */
    static Optional<RecordedFind> of(Class<?> entry) throws IOException {
        return Optional.of(lines().get(Corpus.name(entry)))
                .filter(line -> !line.equals(MISSED))
                .map(line -> line.split(" ", 2))
                .map(parts -> new RecordedFind(parts[0], parts[1]));
    }

    /** {@return the rest of each line, by the name of its entry} */
    static synchronized Map<String, String> lines() throws IOException {
        List<String> all = Files.readAllLines(FILE);
        assertThat(all).startsWith(VERSION);
        Map<String, String> lines = new TreeMap<>();
        all.stream().skip(1).map(line -> line.split(" ", 2)).forEach(parts -> lines.put(parts[0], parts[1]));
        return lines;
    }

    /** Replaces the line of an entry with the result of its last exploration. */
    static synchronized void record(Class<?> entry, Outcome search) throws IOException {
        Map<String, String> lines = lines();
        lines.put(
                Corpus.name(entry),
                Corpus.lastCases(entry).stream()
                        .filter(row -> row.result().isFind())
                        .findFirst()
                        .map(row -> search.harms().get(0) + " " + row.name())
                        .orElse(MISSED));
        Stream<String> ofEntries = lines.entrySet().stream().map(line -> line.getKey() + " " + line.getValue());
        Files.write(FILE, Stream.concat(Stream.of(VERSION), ofEntries).toList());
    }

    /** {@return a regular expression for the case} A search learns a later fault only from the run of the first fault, so this run matches too. */
    String onlyThisCase() {
        return Pattern.quote(caseName) + "|" + Pattern.quote(caseName.split(Case.THEN, 2)[0]);
    }

    /** {@return a regular expression for the cases that have the first fault of this case, at any moment} */
    String sameFault() {
        return Pattern.quote(caseName.split(" ", 2)[0]) + " at the .*";
    }
}
