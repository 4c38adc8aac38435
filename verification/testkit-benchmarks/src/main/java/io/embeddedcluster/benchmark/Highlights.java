package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.Arrays;
import java.util.List;

/** The ten rows with which the page begins. They come from the other tables of the page, so a run of one table keeps them up to date. */
final class Highlights {

    static final String MARKER = "highlights";

    /** @param title of a line in the table that has the peer */
    private record Choice(String system, String title, Peer peer) {}

    private static final List<Choice> CHOICES = List.of(
            new Choice("Kafka", "JVM start to first consumed record", Peer.KAFKA),
            new Choice("Kafka", "start, the second in a JVM", Peer.KAFKA),
            new Choice("Kafka", "kill to next acknowledged record, sent each 10 ms", Peer.KAFKA),
            new Choice("Kafka", "produced records of 100 B", Peer.KAFKA),
            new Choice("ZooKeeper", "JVM start to first created znode", Peer.CURATOR),
            new Choice("Redis Cluster", "JVM start to first SET", Peer.REDIS_PROCESSES),
            new Choice("one Redis server", "JVM start to first SET", Peer.JEDIS_MOCK),
            new Choice("RabbitMQ", "JVM start to first confirm", Peer.RABBIT_PROCESSES),
            new Choice("Artemis", "JVM start to a serving broker", Peer.ARTEMIS_ALONE),
            new Choice("RocketMQ", "JVM start to first acknowledged message", Peer.ROCKETMQ_PROCESSES));

    private Highlights() {}

    static String of(String page) {
        StringBuilder table = new StringBuilder("| System | | Testkit | Other project | |\n|---|---|--:|--:|---|\n");
        for (Choice choice : CHOICES) {
            table.append("| %s | %s | %s | %s | %s |\n"
                    .formatted(
                            choice.system,
                            choice.title,
                            cell(page, choice.title, choice.peer.ours()),
                            cell(page, choice.title, choice.peer),
                            choice.peer.title()));
        }
        return table.toString();
    }

    /** {@return the first cell of this line and this peer; empty if the peer has not finished} */
    private static String cell(String page, String title, Peer peer) {
        int column = -1;
        for (String line : page.lines().toList()) {
            List<String> cells =
                    Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
            if (line.startsWith("| Row |")) {
                column = cells.indexOf(peer.title());
            } else if (column >= 0 && cells.indexOf(title) == 2) {
                return cells.get(column);
            }
        }
        return "";
    }
}
