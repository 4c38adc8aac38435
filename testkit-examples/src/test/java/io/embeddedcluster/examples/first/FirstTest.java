package io.embeddedcluster.examples.first;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::first[]
@EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class FirstTest {

    @Test
    void ordersSurviveTheirLeader(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "coat")).get();
        Broker leader = cluster.leaderOf("orders", 0);
        leader.kill();
        producer.send(new ProducerRecord<>("orders", "hat")).get();

        cluster.await().leaderOf("orders", 0).isNot(leader); // failover: another broker leads
        leader.start();
        cluster.await().topic("orders").isFullyInSync(); // replication: the old leader catches up
        assertEquals(3, cluster.topic("orders").partition(0).isr().size());
        var log = cluster.records("orders").stream().flatMap(each -> each.valueText().stream());
        assertEquals(List.of("coat", "hat"), log.toList()); // order: nothing is lost, doubled or swapped
    }
}
// end::first[]
