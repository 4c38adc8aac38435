package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.PartitionView;
import io.embeddedcluster.ReplicaView;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.ReplicaSet;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class ReplicaCatchesUpTest {

    @Test
    void followerGetsTheOrdersThatItHasMissed(Cluster cluster, KafkaProducer<String, String> producer)
            throws Exception {
        ReplicaSet orders = cluster.replicaSet("orders", 0);
        Broker follower = cluster.broker(orders.leader().id() == 1 ? 2 : 1);

        follower.kill();
        producer.send(new ProducerRecord<>("orders", "coat")).get();
        producer.send(new ProducerRecord<>("orders", "hat")).get();
        assertThat(cluster.topic("orders").partition(0).isr()).doesNotContain(follower.id());

        follower.start();
        orders.awaitInSync();

        PartitionView partition = cluster.topic("orders").partition(0);
        assertThat(partition.replicas()).map(ReplicaView::logEndOffset).containsExactly(2L, 2L, 2L);
        cluster.check(); // fails if the logs of the replicas differ
    }
}
// end::recipe[]
