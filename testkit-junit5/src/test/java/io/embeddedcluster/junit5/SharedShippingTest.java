package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::readme[]
@EmbeddedCluster(topics = @Topic(name = "orders"))
class SharedShippingTest {

    @Test
    void orderComesAgainWhenItsLockEnds(
            Cluster cluster,
            KafkaProducer<String, String> shop,
            @ClientConfig("group.id=shipping") KafkaShareConsumer<String, String> worker) {
        shop.send(new ProducerRecord<>("orders", "a coat"));
        worker.subscribe(List.of("orders"));
        assertThat(worker.poll(Duration.ofSeconds(30))).hasSize(1);
        assertThat(cluster.shareGroup("shipping").lockOf("orders", 0, 0)).isPresent();

        cluster.faults().group("shipping").endLocks();

        ConsumerRecords<String, String> orders = worker.poll(Duration.ofSeconds(30));
        assertThat(orders.iterator().next().deliveryCount()).contains((short) 2);
        worker.commitSync();
        cluster.await().shareGroup("shipping").hasNoLag();
    }
}
// end::readme[]
