package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.RepeatedTest;

/** Each test of a class finds the nodes running. */
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders"))
class NextTestTest {

    @RepeatedTest(2)
    void aTestStopsNodes(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
        assertThat(cluster.nodes()).allMatch(node -> node.isRunning() && !node.isPaused());
        shop.send(new ProducerRecord<>("orders", "a coat")).get();

        cluster.broker(1).kill();
        cluster.broker(2).pause();
        cluster.quorumNode(1).kill();
    }
}
