package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.ReplicaSet;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class KafkaFailoverTest {

    @Test
    void clientsGoOnWithTheNextLeader(
            Cluster cluster, KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer)
            throws Exception {
        consumer.subscribe(List.of("orders"));
        producer.send(new ProducerRecord<>("orders", "coat")).get();
        assertThat(consumer.poll(Duration.ofSeconds(30)))
                .map(ConsumerRecord::value)
                .containsExactly("coat");

        ReplicaSet orders = cluster.replicaSet("orders", 0);
        ClusterNode leader = orders.killLeader();
        orders.awaitLeaderOtherThan(leader);

        producer.send(new ProducerRecord<>("orders", "hat")).get();
        assertThat(consumer.poll(Duration.ofSeconds(30)))
                .map(ConsumerRecord::value)
                .containsExactly("hat");
    }
}
// end::recipe[]
