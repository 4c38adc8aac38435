package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.ReplicaSet;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", replicationFactor = 3, config = "min.insync.replicas=2"))
class IsolatedLeaderTest {

    @Test
    void orderForAnIsolatedLeaderIsNotLost(
            Cluster cluster, @ClientConfig("acks=all") KafkaProducer<String, String> producer) throws Exception {
        ReplicaSet orders = cluster.replicaSet("orders", 0);
        ClusterNode leader = orders.leader();
        producer.send(new ProducerRecord<>("orders", "coat")).get();
        orders.awaitInSync();

        Fault isolation = cluster.faults().isolate(leader);
        Future<RecordMetadata> hat = producer.send(new ProducerRecord<>("orders", "hat")); // goes to the old leader
        orders.awaitLeaderOtherThan(leader);

        isolation.close();
        hat.get();
        orders.awaitInSync();
        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow())
                .containsExactly("coat", "hat");
    }
}
// end::recipe[]
