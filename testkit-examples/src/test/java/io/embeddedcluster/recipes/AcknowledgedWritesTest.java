package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.ReplicaSet;
import java.time.Duration;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", replicationFactor = 3, config = "min.insync.replicas=2"))
class AcknowledgedWritesTest {

    @Test
    void acknowledgedOrderSurvivesAPowerLoss(
            Cluster cluster, @ClientConfig("acks=all") KafkaProducer<String, String> producer) throws Exception {
        ReplicaSet orders = cluster.replicaSet("orders", 0);
        ClusterNode leader = orders.leader();
        // The followers get each record half a second late.
        for (Broker broker : cluster.brokers()) {
            if (broker.id() != leader.id()) {
                cluster.faults().link(leader, broker).latency(Duration.ofMillis(500));
            }
        }

        producer.send(new ProducerRecord<>("orders", "coat")).get(); // returns with the acknowledgement
        leader.powerLoss();
        orders.awaitLeaderOtherThan(leader);

        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow())
                .containsExactly("coat");
    }
}
// end::recipe[]
