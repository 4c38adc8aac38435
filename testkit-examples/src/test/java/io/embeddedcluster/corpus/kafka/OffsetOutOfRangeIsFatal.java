package io.embeddedcluster.corpus.kafka;

import static org.awaitility.Awaitility.await;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Retention deletes the records at the position of a consumer without {@code auto.offset.reset}. The consumer only logs the error, and meets it in each poll.
 *
 * @see <a href="https://github.com/getsentry/self-hosted/issues/478">getsentry/self-hosted#478</a>
 *     The report differs: the process ends, and meets the error again after each restart.
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
class OffsetOutOfRangeIsFatal extends Entry {
    private final Set<String> shipped = ConcurrentHashMap.newKeySet();

    @ExploreTest(also = "lose-data")
    void newOrdersAreShipped(World world, KafkaProducer<String, String> shop) {
        world.application("shipper", 1, instance -> {
            KafkaConsumer<String, String> consumer = Clients.ofOrders(instance.properties(), "auto.offset.reset=none");
            return new Worker(() -> ship(consumer), consumer);
        });

        for (String order : ORDERS.subList(0, 3)) {
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(3))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> {
                        shop.send(new ProducerRecord<>("orders", order));
                        return shipped.contains(order);
                    });
        }
    }

    private void ship(KafkaConsumer<String, String> consumer) throws InterruptedException {
        try {
            ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
            orders.forEach(order -> shipped.add(order.value()));
            Clients.commit(consumer, orders);
        } catch (InvalidOffsetException invalid) {
            if (!isWrong || invalid instanceof NoOffsetForPartitionException) {
                consumer.seekToBeginning(invalid.partitions());
            }
            work(500);
        }
    }
}
