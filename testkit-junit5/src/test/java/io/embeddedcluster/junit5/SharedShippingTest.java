package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ShareGroupView;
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
    void anotherWorkerGetsTheOrderWhenItsLockEnds(
            Cluster cluster,
            KafkaProducer<String, String> shop,
            @ClientConfig({"group.id=shipping", "client.id=slow"}) KafkaShareConsumer<String, String> slow,
            @ClientConfig("group.id=shipping") KafkaShareConsumer<String, String> other) {
        shop.send(new ProducerRecord<>("orders", "a coat"));
        slow.subscribe(List.of("orders"));
        assertThat(slow.poll(Duration.ofSeconds(30))).hasSize(1);
        assertThat(cluster.shareGroup("shipping").lockOf("orders", 0, 0))
                .map(ShareGroupView.Lock::clientId)
                .contains("slow");

        cluster.faults().group("shipping").endLocks();

        other.subscribe(List.of("orders"));
        ConsumerRecords<String, String> orders = other.poll(Duration.ofSeconds(30));
        assertThat(orders.iterator().next().deliveryCount()).contains((short) 2);
        other.commitSync();
        cluster.await().shareGroup("shipping").hasNoLag();
    }
}
// end::readme[]
