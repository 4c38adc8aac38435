package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.IntSummaryStatistics;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;

/** The README of this module. The results are between markers, and there is a plot next to the page. */
final class Readme {

    /** The lines that the README of the project shows, in its own words. */
    static final Map<String, String> SPEED = Map.of(
            "JVM start to first consumed record", "from the start of the JVM to the first record read",
            "start, the second in a JVM", "start of the next cluster",
            "close", "close",
            "kill to next acknowledged record, sent each 10 ms",
                    "from the death of a leader to the next acknowledgement");

    private final Path module;

    Readme(Path module) {
        this.module = module;
    }

    /** Replaces one table on the page. */
    void write(Table table, Results results) throws IOException {
        String picture = "";
        if (table == Table.RESULTS) {
            Files.writeString(module.resolve("results.svg"), Plot.of(results));
            replace(module.resolve("../../README.md"), table.toString(), speed(results));
            picture = "![How many times better the testkit is](results.svg)\n\n";
        }
        IntSummaryStatistics counts = results.counts();
        replace(
                module.resolve("README.md"),
                table.toString(),
                String.format(
                        Locale.ROOT,
                        "Measured on %s, with %d cores and JDK %s.%nEach value is the median of %s JVMs.%n%n%s%s",
                        LocalDate.now(ZoneOffset.UTC),
                        Runtime.getRuntime().availableProcessors(),
                        Runtime.version().feature(),
                        counts.getMin() == counts.getMax()
                                ? counts.getMin()
                                : counts.getMin() + " to " + counts.getMax(),
                        picture,
                        MarkdownTable.of(results)));
        replace(
                module.resolve("README.md"),
                Highlights.MARKER,
                Highlights.of(Files.readString(module.resolve("README.md"))));
    }

    private static String speed(Results results) {
        StringBuilder table = new StringBuilder("| | Testkit | Kafka |\n|---|--:|--:|\n");
        for (Results.Line line : results.lines()) {
            OptionalDouble ours = line.median(Peer.TESTKIT);
            OptionalDouble kafka = line.median(Peer.KAFKA);
            if (SPEED.containsKey(line.title()) && ours.isPresent() && kafka.isPresent()) {
                table.append("| %s | %s | %s |\n"
                        .formatted(
                                SPEED.get(line.title()),
                                MarkdownTable.shown(line, ours.getAsDouble()),
                                MarkdownTable.shown(line, kafka.getAsDouble())));
            }
        }
        return table.toString();
    }

    private static void replace(Path page, String marker, String results) throws IOException {
        String text = Files.readString(page);
        String begin = "<!-- " + marker + " -->\n";
        Files.writeString(
                page,
                text.substring(0, text.indexOf(begin))
                        + begin
                        + results
                        + text.substring(text.indexOf("<!-- end of " + marker + " -->\n")));
    }
}
