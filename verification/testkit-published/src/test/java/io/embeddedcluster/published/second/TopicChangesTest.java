package io.embeddedcluster.published.second;

import io.embeddedcluster.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Topics come and go at a test's word, and what it is shown of the cluster follows. */
class TopicChangesTest {

    @Test
    void deletedTopicIsGoneOnEveryBrokerAndMayComeAgainEmpty() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(3).topic("orders", 2).start()) {
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", "a coat")).get();
            }
            assertThat(cluster.topics()).extracting(TopicView::name).containsExactly("orders");

            cluster.deleteTopic("orders");

            assertThat(cluster.topics()).isEmpty();
            assertThatThrownBy(() -> cluster.deleteTopic("orders"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("there is no topic orders");
            cluster.check(); // the loss was wanted

            cluster.createTopic(TopicSpec.of("orders", 1, 3));
            assertThat(cluster.records("orders")).isEmpty();
        }
    }

    @Test
    void clusterThatForbidsItKeepsItsTopic() {
        try (Cluster cluster = Cluster.builder()
                .brokerConfig("delete.topic.enable", "false")
                .topic("orders", 1)
                .start()) {
            assertThatThrownBy(() -> cluster.deleteTopic("orders"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("Topic deletion is disabled.");
            assertThat(cluster.topics()).hasSize(1);
        }
    }

    @Test
    void clusterSaysInOneLineWhichNodesAreDown() {
        Cluster cluster = Cluster.builder().brokers(2).seed(42).start();
        try (cluster) {
            cluster.broker(2).kill();
            cluster.quorumNode(1).pause();

            assertThat(cluster)
                    .hasToString(
                            "cluster (seed 42): broker-1 " + cluster.broker(1).address() + ", broker-2 "
                                    + cluster.broker(2).address() + " down, quorum-1 "
                                    + cluster.quorumNode(1).address() + " paused");
            cluster.quorumNode(1).resume();
        }
        assertThat(cluster.toString()).startsWith("cluster (seed 42, closed): ");
    }
}
