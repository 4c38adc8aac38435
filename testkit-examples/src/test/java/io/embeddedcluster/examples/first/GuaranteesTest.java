package io.embeddedcluster.examples.first;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.PartitionView;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Lifetime;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The short examples of {@code docs/kafka.md}. */
@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        topics = @Topic(name = "orders", replicationFactor = 3),
        lifetime = Lifetime.METHOD)
class GuaranteesTest {

    @Test
    void recordsKeepTheirOrder(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        // tag::order[]
        producer.send(new ProducerRecord<>("orders", "placed")).get();
        producer.send(new ProducerRecord<>("orders", "paid")); // can still be on its way
        cluster.leaderOf("orders", 0).kill();
        producer.send(new ProducerRecord<>("orders", "shipped")).get();

        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow())
                .containsExactly("placed", "paid", "shipped");
        // end::order[]
    }

    @Test
    void eachReplicaHasTheRecord(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        // tag::replication[]
        producer.send(new ProducerRecord<>("orders", "coat")).get();
        cluster.await().topic("orders").isFullyInSync();

        PartitionView partition = cluster.topic("orders").partition(0);
        assertThat(partition.isr()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(partition.replicas()).allMatch(replica -> replica.logEndOffset() == 1);
        // end::replication[]
    }

    @Test
    void anotherBrokerTakesOver(Cluster cluster) {
        // tag::broker[]
        Broker leader = cluster.leaderOf("orders", 0);
        leader.kill();

        Broker successor = cluster.await().leaderOf("orders", 0).isNot(leader);
        assertThat(cluster.topic("orders").partition(0).isr())
                .contains(successor.id())
                .doesNotContain(leader.id());
        // end::broker[]
    }

    @Test
    void anotherQuorumNodeTakesOver(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        // tag::quorum[]
        QuorumNode leader = cluster.quorumLeader();
        leader.kill();

        cluster.await().quorumLeader();
        assertThat(cluster.quorumLeader().name()).isNotEqualTo(leader.name());
        producer.send(new ProducerRecord<>("orders", "coat")).get(); // the brokers still serve
        // end::quorum[]
    }
}
