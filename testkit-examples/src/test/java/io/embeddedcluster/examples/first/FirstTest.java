package io.embeddedcluster.examples.first;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::first[]
@EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class FirstTest {

    @Test
    void anOrderSurvivesTheLeaderThatTookIt(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "a coat")).get();

        cluster.leaderOf("orders", 0).kill();
        producer.send(new ProducerRecord<>("orders", "a hat")).get();

        assertEquals(2, cluster.records("orders").size());
    }
}
// end::first[]
