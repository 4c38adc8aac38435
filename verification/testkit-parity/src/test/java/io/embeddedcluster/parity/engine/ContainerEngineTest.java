package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Optional;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Three real Kafka brokers in containers. */
@EmbeddedCluster(engine = "containers", brokers = 3, topics = @Topic(name = "orders"))
@EnabledOnOs(OS.LINUX)
@EnabledIf(value = "hasDocker", disabledReason = "needs a Docker engine")
class ContainerEngineTest {

    static boolean hasDocker() throws InterruptedException {
        try {
            return new ProcessBuilder("docker", "version")
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException isNotInstalled) {
            return false;
        }
    }

    @Test
    void acknowledgedRecordsSurviveTheDeathOfTheirLeader(Cluster cluster, KafkaProducer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "a coat")).get();
        Broker leader = cluster.leaderOf("orders", 0);

        leader.kill();
        Broker next = cluster.await().leaderOf("orders", 0).isNot(leader);
        producer.send(new ProducerRecord<>("orders", "a hat")).get();
        leader.start();
        cluster.await().topic("orders").isFullyInSync();
        next.pause();
        cluster.await().leaderOf("orders", 0).isNot(next);
        next.resume();
        cluster.await().topic("orders").isFullyInSync();

        assertThat(cluster.records("orders"))
                .extracting(CommittedRecord::valueText)
                .containsExactly(Optional.of("a coat"), Optional.of("a hat"));
        assertThat(cluster.check().isValid()).isTrue();
    }
}
