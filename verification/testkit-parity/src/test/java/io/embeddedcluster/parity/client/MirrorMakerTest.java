package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests MirrorMaker 2 between two of our clusters, as a connector in a worker of Kafka Connect.
 *
 * <p>The program {@code MirrorMaker} does the same, but reads all classes of its class path twice before its first request. On a busy
 * machine that takes longer than a test waits. The worker avoids this with {@code plugin.discovery=service_load}.
 */
@Timeout(180)
@Tag("comparison")
class MirrorMakerTest {

    private static final int HALF = 100;

    @TempDir
    private Path directory;

    @Test
    void eachRecordIsCopiedOnceThoughALeaderDies() throws Exception {
        try (Cluster source = Cluster.builder()
                        .brokers(2)
                        .quorum(1)
                        .topic("orders", 2)
                        .start();
                Cluster target = Cluster.builder()
                        .brokers(3)
                        .quorum(1)
                        .brokerConfig("group.min.session.timeout.ms", "1000")
                        .start();
                ConnectWorker worker = new ConnectWorker(directory, "worker", target.bootstrapServers())) {
            send(source, 0, HALF);
            worker.createConnector("mirror", """
                    {"connector.class": "MirrorSourceConnector", "tasks.max": "1", "topics": "orders",
                     "source.cluster.alias": "source", "source.cluster.bootstrap.servers": "%s",
                     "target.cluster.alias": "target", "target.cluster.bootstrap.servers": "%s",
                     "key.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
                     "value.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
                     "replication.factor": "2", "offset-syncs.topic.replication.factor": "2"}
                    """.formatted(source.bootstrapServers(), target.bootstrapServers()));
            awaitCopies(target, HALF);

            source.leaderOf("orders", 0).kill();
            send(source, HALF, 2 * HALF);
            awaitCopies(target, 2 * HALF);
        }
    }

    private static void send(Cluster cluster, int from, int to) {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            values(from, to).forEach(value -> producer.send(new ProducerRecord<>("orders", value, value)));
        }
    }

    private static List<String> values(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> "order " + number).toList();
    }

    private static void awaitCopies(Cluster target, int count) {
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions() // the topic does not exist yet
                .untilAsserted(() -> assertThat(target.records("source.orders"))
                        .extracting(copy -> copy.valueText().orElseThrow())
                        .containsExactlyInAnyOrderElementsOf(values(0, count)));
    }
}
