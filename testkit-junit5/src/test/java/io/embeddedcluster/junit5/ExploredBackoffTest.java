package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** An application that has committed its input, and waits before it sends its output again, is silent while no consumer has anything to read. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class ExploredBackoffTest {

    @Test
    void senderThatTriesAgainAfterFiveSecondsIsNoFind() {
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .configurationParameter(
                        "embeddedcluster.explore.workers", "0") // so that the second is over after one case
                .selectors(selectClass(ExplorationFiles.forget(BackoffTestCase.class)))
                .execute();

        assertThat(results.allEvents().failed().list()).isEmpty();
        assertThat(results.testEvents().succeeded().list())
                .anyMatch(event -> event.getTestDescriptor().getDisplayName().contains("refuse-records"));
    }

    @EmbeddedCluster(topics = {@Topic(name = "carts"), @Topic(name = "orders")})
    static class BackoffTestCase {

        @ExploreTest(
                seconds = 1,
                except = {"lose-answer", "OFFSET_COMMIT", "FETCH", "EFFECT"})
        void test(
                World world,
                Cluster cluster,
                KafkaProducer<String, String> customer,
                KafkaConsumer<String, String> consumer) {
            Effects<String> shipped = world.effects("shipped");
            customer.send(new ProducerRecord<>("carts", "a coat"));
            consumer.subscribe(List.of("carts", "orders"));

            try (KafkaProducer<String, String> shop =
                    new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
                world.await().until("the order is shipped", () -> {
                    ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(20));
                    consumer.commitSync();
                    records.records("carts").forEach(cart -> place(shop));
                    records.records("orders").forEach(order -> shipped.add(order.value()));
                    return shipped.count() > 0;
                });
            }
        }

        private static void place(KafkaProducer<String, String> shop) {
            shop.send(new ProducerRecord<>("orders", "a coat"), (stored, failure) -> {
                if (failure != null) {
                    CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS).execute(() -> place(shop));
                }
            });
        }
    }
}
