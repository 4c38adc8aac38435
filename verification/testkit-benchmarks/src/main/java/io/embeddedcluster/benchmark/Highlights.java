package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The table in the project's README. Its rows come from the tables of the benchmark's page, so a run of one table keeps them up to date. A
 * row is left out if the page has no value for it.
 */
final class Highlights {

    private static final String HEAD =
            "| | Testkit | Other project | Its name and size | Measured JVMs |\n|---|--:|--:|---|--:|\n";

    /**
     * @param words what the README calls the line
     * @param title of a line in the table that has the peer
     * @param peer the other project
     */
    private record Choice(String words, String title, Peer peer) {}

    /** These rows show the waits that users notice most. Each row compares the testkit with the quickest form of Kafka. */
    private static final List<Choice> CHOICES = List.of(
            new Choice(
                    "a suite of ten classes with `@EmbeddedKafka`",
                    "ten test classes with @EmbeddedKafka",
                    Peer.SPRING),
            new Choice(
                    "Kafka: death of a leader to next acknowledgement",
                    "kill to next acknowledged record, sent each 10 ms",
                    Peer.KAFKA_SHORT),
            new Choice("Kafka: rolling restart", "rolling restart", Peer.PROCESSES));

    private Highlights() {}

    /** {@return the table, with the values of the benchmark's page} */
    static String of(String page) {
        return CHOICES.stream().flatMap(choice -> row(page, choice).stream()).collect(Collectors.joining("", HEAD, ""));
    }

    private static Optional<String> row(String page, Choice choice) {
        String us = choice.peer.ours().title();
        String them = choice.peer.title();
        List<String> head = List.of();
        for (String line : page.lines().toList()) {
            List<String> cells =
                    Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
            if (line.startsWith("| Row |")) {
                head = cells;
            } else if (cells.indexOf(choice.title) == 2 && head.contains(us) && head.contains(them)) {
                String ours = cells.get(head.indexOf(us));
                String theirs = cells.get(head.indexOf(them));
                return ours.isEmpty() || theirs.isEmpty()
                        ? Optional.empty()
                        : Optional.of("| %s | %s | %s | %s | %s |\n"
                                .formatted(choice.words, ours, theirs, them, cells.get(head.indexOf("JVMs"))));
            }
        }
        return Optional.empty();
    }
}
