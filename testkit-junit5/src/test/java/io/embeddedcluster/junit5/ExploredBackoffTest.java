package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A sender that waits before it tries again is silent, while its consumers have nothing to read. */
@Timeout(300)
@Tag("slow")
class ExploredBackoffTest {

    @Test
    void senderThatTriesAgainAfterFiveSecondsIsNoFind() {
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(BackoffTestCase.class))
                .execute();

        assertThat(results.allEvents().failed().list()).isEmpty();
        assertThat(results.testEvents().succeeded().list())
                .anyMatch(event -> event.getTestDescriptor().getDisplayName().contains("refuse-records"));
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class BackoffTestCase {

        @ExploreTest(seconds = 1, except = "lose-answer")
        void test(World world, KafkaConsumer<String, String> shipper) {
            Effects<String> shipped = world.effects("shipped");
            shipper.subscribe(List.of("orders"));
            world.application("shop", 1, instance -> {
                KafkaProducer<String, String> shop =
                        new KafkaProducer<>(instance.properties(), new StringSerializer(), new StringSerializer());
                place(shop);
                return shop;
            });

            world.await().until("the order is shipped", () -> {
                shipper.poll(Duration.ofMillis(20)).forEach(order -> shipped.add(order.value()));
                shipper.commitSync();
                return shipped.count() > 0;
            });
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
