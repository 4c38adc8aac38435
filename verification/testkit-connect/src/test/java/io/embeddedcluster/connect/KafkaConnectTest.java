package io.embeddedcluster.connect;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.apache.kafka.connect.runtime.Connect;
import org.apache.kafka.connect.runtime.Herder.Created;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorInfo;
import org.apache.kafka.connect.util.FutureCallback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// tag::recipe[]
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class KafkaConnectTest {

    private Connect<?> worker;

    @Test
    void taskWritesEachLineOnceAcrossAFailover(Cluster cluster, @TempDir Path folder) throws Exception {
        Path file = Files.write(folder.resolve("orders.txt"), List.of("coat"));
        // The leader stores the first request of the task, and dies before it answers.
        Broker leader = cluster.leaderOf("orders", 0);
        cluster.faults().on(leader).request(PRODUCE).topic("orders").once().serveAndCrash();

        createConnector(file);
        cluster.replicaSet("orders", 0).awaitLeaderOtherThan(leader);
        Files.write(file, List.of("hat"), APPEND);

        cluster.await().until("the task goes on", () -> lines(cluster).contains("hat"));
        assertThat(lines(cluster)).containsExactly("coat", "hat");
    }

    private static List<String> lines(Cluster cluster) {
        return cluster.records("orders").stream()
                .map(each -> each.valueText().orElseThrow())
                .toList();
    }

    private void createConnector(Path file) throws Exception {
        Map<String, String> config = Map.of(
                "name", "orders",
                "connector.class", "FileStreamSource",
                "file", file.toString(),
                "topic", "orders",
                "producer.override.enable.idempotence", "true");
        var created = new FutureCallback<Created<ConnectorInfo>>();
        worker.herder().putConnectorConfig("orders", config, false, created);
        created.get(30, TimeUnit.SECONDS);
    }

    @BeforeEach
    void startWorker(Cluster cluster) {
        worker = new ConnectDistributed()
                .startConnect(Map.of(
                        "bootstrap.servers", cluster.bootstrapServers(),
                        "group.id", "connect",
                        "config.storage.topic", "connect-configs",
                        "offset.storage.topic", "connect-offsets",
                        "status.storage.topic", "connect-status",
                        "key.converter", "org.apache.kafka.connect.storage.StringConverter",
                        "value.converter", "org.apache.kafka.connect.storage.StringConverter",
                        "listeners", "http://127.0.0.1:0",
                        "plugin.discovery", "service_load"));
    }

    @AfterEach
    void stopWorker() {
        worker.stop();
    }
}
// end::recipe[]
