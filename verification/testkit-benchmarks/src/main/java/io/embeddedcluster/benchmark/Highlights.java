package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows with which the page begins. They come from the other tables of the page, so a run of one table keeps them up to date. A row is
 * left out if the page has no value for it.
 */
final class Highlights {

    private static final String HEAD =
            "| | Testkit | Other project | Its name and size | Measured JVMs |\n|---|--:|--:|---|--:|\n";

    /**
     * @param words what the highlights call the line
     * @param title of a line in the table that has the peer
     * @param peer the other project; the testkit itself if no other project has this line
     */
    private record Choice(String words, String title, Peer peer) {

        static Choice of(String system, String title, Peer peer) {
            return new Choice(system + ": " + title, title, peer);
        }
    }

    /** First what users wait for. If Kafka was measured in several forms, these rows show its quickest form. */
    private static final List<Choice> FIRST = List.of(
            new Choice(
                    "a suite of ten classes with `@EmbeddedKafka`",
                    "ten test classes with @EmbeddedKafka",
                    Peer.SPRING),
            new Choice(
                    "Kafka: death of a leader to next acknowledgement",
                    "kill to next acknowledged record, sent each 10 ms",
                    Peer.KAFKA_SHORT),
            Choice.of("Kafka", "rolling restart", Peer.PROCESSES));

    private static final List<Choice> FURTHER = List.of(
            new Choice("an exploration of a service, with all its faults", "all cases of a service", Peer.TESTKIT),
            new Choice(
                    "the same for a Spring test with a database",
                    "all cases of a Spring test with a database",
                    Peer.TESTKIT),
            Choice.of("Kafka", "JVM start to first consumed record", Peer.KAFKA),
            new Choice("Kafka: stop of the cluster", "close", Peer.PROCESSES),
            Choice.of("Kafka", "start, the second in a JVM", Peer.KAFKA),
            Choice.of("Kafka", "produced records of 100 B", Peer.KAFKA),
            Choice.of("ZooKeeper", "JVM start to first created znode", Peer.CURATOR),
            Choice.of("Redis Cluster", "JVM start to first SET", Peer.REDIS_PROCESSES),
            Choice.of("one Redis server", "JVM start to first SET", Peer.REDIS_PROCESS),
            Choice.of("RabbitMQ", "JVM start to first confirm", Peer.RABBIT_PROCESSES),
            Choice.of("Artemis", "JVM start to a serving broker", Peer.ARTEMIS_ALONE),
            Choice.of("ActiveMQ Classic", "JVM start to a serving broker", Peer.CLASSIC_ALONE),
            Choice.of("RocketMQ", "JVM start to first acknowledged message", Peer.ROCKETMQ_PROCESSES));

    private Highlights() {}

    /** {@return the table of the project's README} */
    static String first(String page) {
        return table(page, FIRST.stream());
    }

    /** {@return the table at the beginning of the page} */
    static String all(String page) {
        return table(page, Stream.concat(FIRST.stream(), FURTHER.stream()));
    }

    private static String table(String page, Stream<Choice> choices) {
        return choices.flatMap(choice -> row(page, choice).stream()).collect(Collectors.joining("", HEAD, ""));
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
                String other = us.equals(them) ? "|" : theirs + " | " + them;
                return ours.isEmpty() || theirs.isEmpty()
                        ? Optional.empty()
                        : Optional.of("| %s | %s | %s | %s |\n"
                                .formatted(choice.words, ours, other, cells.get(head.indexOf("JVMs"))));
            }
        }
        return Optional.empty();
    }
}
