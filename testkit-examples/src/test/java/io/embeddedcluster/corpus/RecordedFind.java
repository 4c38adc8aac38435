package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.summary.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The case in which the whole search of an entry has found its bug. The file has one line for each entry: its name, and the name of the case or {@value #MISSED}. */
record RecordedFind(String caseName) {

    private static final Path FILE = Path.of("src", "test", "resources", "corpus-finds.txt");
    private static final String VERSION = "version 1";
    private static final String MISSED = "missed";
    private static final String POSITION = " at the (middle|first|last) ";

    /** {@return the find; empty if the search misses the bug} */
    static Optional<RecordedFind> of(Class<?> entry) throws IOException {
        return Optional.of(lines().get(Corpus.name(entry)))
                .filter(line -> !line.equals(MISSED))
                .map(RecordedFind::new);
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
    static synchronized void record(Class<?> entry) throws IOException {
        Map<String, String> lines = lines();
        lines.put(
                Corpus.name(entry),
                Corpus.lastCases(entry).stream()
                        .filter(row -> row.result().isFind())
                        .findFirst()
                        .map(Summary.Row::name)
                        .orElse(MISSED));
        Stream<String> ofEntries = lines.entrySet().stream().map(line -> line.getKey() + " " + line.getValue());
        Files.write(FILE, Stream.concat(Stream.of(VERSION), ofEntries).toList());
    }

    /**
     * Returns a regular expression for the case, at each position. A client batches its work, so the call that is the first in one exploration is the middle
     * call in the next exploration. A search learns a later fault only from the run of the first fault, so this run matches too.
     */
    String sameFaultAndMoment() {
        return Stream.of(caseName, caseName.split(Case.THEN, 2)[0])
                .map(name -> Pattern.quote(name).replaceFirst(POSITION, "\\\\E" + POSITION + "\\\\Q"))
                .collect(Collectors.joining("|"));
    }

    /** {@return a regular expression for the cases that have the first fault of this case, at any moment} */
    String sameFault() {
        return Pattern.quote(caseName.split(" ", 2)[0]) + POSITION + ".*";
    }
}
