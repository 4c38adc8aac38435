package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs Kafka Connect on our brokers: two workers, with connectors that read one file and write another. */
@Timeout(180)
@Tag("comparison")
class KafkaConnectTest {

    private static final int HALF = 100;

    @TempDir
    private Path directory;

    @Test
    void eachLineArrivesWhileAWorkerAndTheCoordinatorDie() throws Exception {
        Path source = Files.createFile(directory.resolve("source"));
        Path sink = Files.createFile(directory.resolve("sink"));
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(1)
                        .topic("lines", 1)
                        .brokerConfig("group.min.session.timeout.ms", "1000") // to notice the death of a worker soon
                        .start();
                ConnectWorker first = new ConnectWorker(directory, "first", cluster.bootstrapServers());
                ConnectWorker second = new ConnectWorker(directory, "second", cluster.bootstrapServers())) {
            cluster.await().group("connect").hasMembers(2);
            first.createConnector("source", connector("FileStreamSource", "topic", source));
            first.createConnector("sink", connector("FileStreamSink", "topics", sink));
            write(source, 0, HALF);
            awaitLines(sink, HALF);

            ConnectWorker lost = first.workerOfTask("source").equals(first.address()) ? first : second;
            lost.close();
            cluster.coordinatorOf("connect").kill();
            write(source, HALF, 2 * HALF);

            awaitLines(sink, 2 * HALF);
            assertThat(committed(cluster, 2 * HALF)).isEqualTo(lines(0, 2 * HALF));
        }
    }

    private static String connector(String type, String topicKey, Path file) {
        return """
                {"connector.class": "%s", "tasks.max": "1", "%s": "lines", "file": "%s"}
                """.formatted(type, topicKey, file);
    }

    private static List<String> lines(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> "line " + number).toList();
    }

    private static void write(Path file, int from, int to) throws IOException {
        Files.write(file, lines(from, to), StandardOpenOption.APPEND);
    }

    /** Waits until the file has all lines. If a worker dies, the next one may write some lines again. */
    private static void awaitLines(Path file, int count) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(Files.readAllLines(file)).containsAll(lines(0, count)));
    }

    private static List<String> committed(Cluster cluster, int count) {
        Properties properties = cluster.clientProperties();
        properties.putAll(
                Map.of("group.id", "reader", "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
        List<String> lines = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("lines"));
            while (lines.size() < count) {
                consumer.poll(Duration.ofMillis(200)).forEach(line -> lines.add(line.value()));
            }
        }
        return lines;
    }
}
