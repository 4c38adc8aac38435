package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Peer.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.IntSummaryStatistics;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/** The README of this module. The results are between markers, and there is a plot next to the page. */
final class Readme {

    private static final String RESULTS = "results";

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

    /** Replaces all results on the page. */
    void write(Results results) throws IOException {
        Files.writeString(module.resolve("results.svg"), Plot.of(results));
        replace(
                module.resolve("README.md"),
                RESULTS,
                tables(
                        results,
                        EnumSet.complementOf(EnumSet.of(Protocol.AMQP)),
                        "![How many times better the testkit is](results.svg)\n\n"));
        replace(module.resolve("../../README.md"), RESULTS, speed(results));
        writeRabbit(results);
    }

    /** Replaces the results for RabbitMQ, which have their own date. */
    void writeRabbit(Results results) throws IOException {
        replace(module.resolve("README.md"), "rabbitmq", tables(results, EnumSet.of(Protocol.AMQP), ""));
    }

    private static String tables(Results results, Set<Protocol> protocols, String picture) {
        IntSummaryStatistics counts = results.counts(protocols);
        return String.format(
                Locale.ROOT,
                "Measured on %s, with %d cores and JDK %s.%nEach value is the median of %d to %d JVMs.%nIf a measurement takes long, it gets fewer JVMs.%n%n%s%s",
                LocalDate.now(ZoneOffset.UTC),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version().feature(),
                counts.getMin(),
                counts.getMax(),
                picture,
                MarkdownTable.of(results, protocols));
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
