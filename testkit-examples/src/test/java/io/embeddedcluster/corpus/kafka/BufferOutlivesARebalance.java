package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A consumer collects its records for half a second, and its store skips the orders of earlier batches. After a rebalance, the same records enter the
 * buffer again. The twin empties its buffer when it loses its partitions.
 *
 * @see <a href="https://github.com/akka/alpakka-kafka/issues/1038">akka/alpakka-kafka#1038</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 3))
class BufferOutlivesARebalance extends Entry {

    private static final long BATCH_NANOS = Duration.ofMillis(500).toNanos();

    @ExploreTest
    void eachOrderIsStoredOnce(World world, KafkaProducer<String, String> shop) {
        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));
        shop.flush();
        Effects<String> stored = world.effects("stored");
        Set<String> table = ConcurrentHashMap.newKeySet();
        world.application("archive", 1, instance -> {
            KafkaConsumer<String, String> consumer = Clients.member(instance.properties());
            Batcher batcher = new Batcher(consumer, instance.guard("batches", batch -> store(batch, table, stored)));
            consumer.subscribe(List.of("orders"), batcher);
            return new Worker(batcher::poll, consumer);
        });

        world.await().until("all orders are stored", () -> table.containsAll(ORDERS));
        stored.check().happenedOnceFor("orders");
    }

    private static void store(List<String> batch, Set<String> table, Effects<String> stored) {
        synchronized (table) {
            batch.stream().filter(order -> !table.contains(order)).forEach(stored::add);
            table.addAll(batch);
        }
    }

    private final class Batcher implements ConsumerRebalanceListener {
        private final KafkaConsumer<String, String> consumer;
        private final Consumer<List<String>> store;
        private final List<String> buffer = new ArrayList<>();
        private ConsumerRecords<String, String> first = ConsumerRecords.empty();
        private long beginNanos;

        Batcher(KafkaConsumer<String, String> consumer, Consumer<List<String>> store) {
            this.consumer = consumer;
            this.store = store;
        }

        void poll() {
            ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
            if (buffer.isEmpty()) {
                first = orders;
                beginNanos = System.nanoTime();
            }
            orders.forEach(order -> buffer.add(order.value()));
            if (!buffer.isEmpty() && System.nanoTime() - beginNanos > BATCH_NANOS) {
                store.accept(buffer);
                buffer.clear();
                Clients.commit(consumer, first);
            }
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (!isWrong) {
                buffer.clear();
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    }
}
