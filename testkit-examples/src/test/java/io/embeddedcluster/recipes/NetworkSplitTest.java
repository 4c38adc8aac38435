package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.ReplicaSet;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        topics = @Topic(name = "orders", replicationFactor = 3, config = "min.insync.replicas=2"))
class NetworkSplitTest {

    @Test
    void majorityTakesOrdersDuringASplit(
            Cluster cluster,
            @ClientConfig({"request.timeout.ms=1000", "delivery.timeout.ms=20000"})
                    KafkaProducer<String, String> producer)
            throws Exception {
        ReplicaSet orders = cluster.replicaSet("orders", 0);
        ClusterNode leader = orders.leader();
        producer.send(new ProducerRecord<>("orders", "coat")).get();

        Set<FaultTarget> minority = Set.of(leader, cluster.quorumNode(1));
        Set<FaultTarget> majority = new HashSet<>(cluster.nodes());
        majority.removeAll(minority);
        majority.add(cluster.faults().clients());
        Fault split = cluster.faults().split(minority, majority);

        orders.awaitLeaderOtherThan(leader);
        producer.send(new ProducerRecord<>("orders", "hat")).get();

        split.close();
        orders.awaitInSync();
        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow())
                .containsExactly("coat", "hat");
    }
}
// end::recipe[]
