package io.embeddedcluster.corpus.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;

/**
 * At its start, the application loads its state from a topic, and takes the first empty poll for the end. The twin reads up to the end offset.
 *
 * @see <a href="https://github.com/apache/beam/issues/25962">apache/beam#25962</a>
 *     The report differs: the reader belongs to a pipeline, and not to a start.
 */
@EmbeddedCluster(topics = @Topic(name = "cancelled"))
class EmptyPollEndsTheRestore extends Entry {

    private static final TopicPartition CANCELLED = new TopicPartition("cancelled", 0);

    @BeforeEach
    void cancelOrders(KafkaProducer<String, String> shop) throws Exception {
        for (String order : ORDERS) {
            shop.send(new ProducerRecord<>(CANCELLED.topic(), order)).get();
        }
    }

    private Set<String> restore(Instance instance) {
        try (KafkaConsumer<String, String> consumer = Clients.member(instance.properties())) {
            consumer.assign(List.of(CANCELLED));
            long end = isWrong ? 0 : consumer.endOffsets(List.of(CANCELLED)).get(CANCELLED);
            Set<String> orders = new HashSet<>();
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(Duration.ofSeconds(3));
                records.forEach(order -> orders.add(order.value()));
            } while (isWrong ? !records.isEmpty() : consumer.position(CANCELLED) < end);
            return orders;
        }
    }

    @ExploreTest
    void shipperKnowsTheCancelledOrders(World world) {
        CompletableFuture<Set<String>> known = new CompletableFuture<>();
        world.application(
                "shipper",
                1,
                instance -> new Worker(() -> {
                    try {
                        if (!known.isDone()) {
                            known.complete(restore(instance));
                        }
                    } catch (TimeoutException noBroker) {
                        // The next round begins again.
                    }
                    work(100);
                }));

        world.await().until("the shipper is ready", known::isDone);
        assertThat(known.join()).containsAll(ORDERS);
    }
}
