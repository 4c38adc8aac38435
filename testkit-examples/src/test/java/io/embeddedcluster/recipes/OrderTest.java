package io.embeddedcluster.recipes;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class OrderTest {

    @Test
    void stepsOfAnOrderKeepTheirOrder(
            Cluster cluster, @ClientConfig("enable.idempotence=true") KafkaProducer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-1", "placed")).get();

        // The leader stores the next request, and dies before it answers.
        Broker leader = cluster.leaderOf("orders", 0);
        Fault crash = cluster.faults().on(leader).request(PRODUCE).once().serveAndCrash();
        producer.send(new ProducerRecord<>("orders", "order-1", "paid"));
        producer.send(new ProducerRecord<>("orders", "order-1", "shipped")).get();

        assertThat(crash.timesFired()).isEqualTo(1);
        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow())
                .containsExactly("placed", "paid", "shipped");
    }
}
// end::recipe[]
