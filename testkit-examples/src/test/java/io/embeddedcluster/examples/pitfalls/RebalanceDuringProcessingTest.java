package io.embeddedcluster.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The rebalance during work: a consumer needs longer for its orders than {@code max.poll.interval.ms}, so the group gives them to another
 * consumer. The first consumer only notices this when it commits. To ship each order only once, the application must store the offset of
 * each shipped order.
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
@Timeout(60)
class RebalanceDuringProcessingTest {

    private final List<String> shipped = new ArrayList<>();

    /** In production, this would be a unique column in the database of the parcels. */
    private final Set<Long> shippedOffsets = new HashSet<>();

    @BeforeAll
    static void placeOrders(KafkaProducer<String, String> shop) {
        shop.send(new ProducerRecord<>("orders", "1"));
        shop.send(new ProducerRecord<>("orders", "2"));
        shop.flush();
    }

    @Test
    @FailsAsDocumented
    void whoJustGoesOnShipsTwice(
            Cluster cluster,
            @ClientConfig({"group.id=shipping-service", "client.id=shipper-1", "max.poll.interval.ms=500"})
                    KafkaConsumer<String, String> slow,
            @ClientConfig({"group.id=shipping-service", "client.id=shipper-2"})
                    KafkaConsumer<String, String> successor) {
        rebalanceDuringWork(slow, successor, order -> shipped.add(order.value()));

        assertThat(shipped).as("shipped orders").containsExactlyElementsOf(placedOrders(cluster));
    }

    @Test
    void whoWritesDownTheOffsetShipsOnce(
            Cluster cluster,
            @ClientConfig({"group.id=careful", "max.poll.interval.ms=500"}) KafkaConsumer<String, String> slow,
            @ClientConfig("group.id=careful") KafkaConsumer<String, String> successor) {
        rebalanceDuringWork(slow, successor, order -> {
            if (shippedOffsets.add(order.offset())) {
                shipped.add(order.value());
            }
        });

        assertThat(shipped).containsExactlyElementsOf(placedOrders(cluster));
    }

    private static void rebalanceDuringWork(
            KafkaConsumer<String, String> slow,
            KafkaConsumer<String, String> successor,
            Consumer<ConsumerRecord<String, String>> work) {
        ConsumerRecords<String, String> orders = take(slow);
        take(successor).forEach(work); // gets the same orders, because the slow consumer has not polled in time
        successor.commitSync();

        orders.forEach(work);
        assertThatThrownBy(slow::commitSync).isInstanceOf(CommitFailedException.class);
    }

    private static List<String> placedOrders(Cluster cluster) {
        return cluster.records("orders").stream()
                .map(order -> order.valueText().orElseThrow())
                .toList();
    }

    private static ConsumerRecords<String, String> take(KafkaConsumer<String, String> consumer) {
        consumer.subscribe(List.of("orders"));
        ConsumerRecords<String, String> orders = ConsumerRecords.empty();
        while (orders.isEmpty()) {
            orders = consumer.poll(Duration.ofMillis(100));
        }
        return orders;
    }
}
