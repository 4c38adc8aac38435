package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** An unreadable record is a find only if it harms the other records. */
@Timeout(600)
@Isolated
@Tag("explores")
@Tag("comparison")
@SuppressWarnings("FutureReturnValueIgnored") // The test waits for the shipper instead.
class ExploredUnreadableRecordTest {

    private static final String FAULT = "unreadable-record";
    private static final List<String> ORDERS = List.of("coat", "hat", "shoes");

    private static String summary(Class<?> testCase) {
        return Summaries.ofCases(testCase, FAULT + " at the middle [^,]*");
    }

    @Test
    void instanceThatMeetsTheRecordInEachPollIsFound() {
        assertThat(summary(BlockedTestCase.class))
                .contains("1 case in", " 1 with a bug", "STUCK", "a record arrived that no deserializer can read")
                .contains("#an-unreadable-record-blocks-the-others");
    }

    @Test
    void shipperThatSkipsTheRecordPasses() {
        assertThat(summary(SkippingTestCase.class)).contains(" 1 passed, 0 with a bug, 0 not judged");
    }

    @Test
    void shipperThatCanReadAnyBytesIsNotBlamedForTheAddedOrder() {
        assertThat(summary(LenientTestCase.class))
                .contains(" 0 with a bug, 1 not judged", "the fault hit the test or its input");
    }

    @Test
    void faultComesOnlyOnRequest() {
        assertThat(summary(DefaultTestCase.class))
                .contains("0 cases in", "embeddedcluster.explore.also=lose-data," + FAULT);
    }

    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 3))
    abstract static class Shop {
        static void send(KafkaProducer<String, String> shop) {
            ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", "ann", order)));
        }

        static void shipsAll(Cluster cluster, KafkaProducer<String, String> shop, Shipper.Habit habit) {
            try (Shipper shipper = new Shipper(cluster.clientProperties(), habit)) {
                send(shop);
                await().untilAsserted(() -> assertThat(shipper.shipped()).isEqualTo(ORDERS));
            }
        }
    }

    static class BlockedTestCase extends Shop {
        @ExploreTest(seconds = 300, also = FAULT)
        void test(World world, @ClientConfig("linger.ms=500") KafkaProducer<String, String> shop) {
            AtomicReference<Shipper> shipper = new AtomicReference<>();
            world.application(
                    "shipper",
                    1,
                    instance -> shipper.updateAndGet(_ -> new Shipper(instance.properties(), Shipper.Habit.GOES_ON)));
            send(shop);
            await().untilAsserted(() -> assertThat(shipper.get().shipped()).isEqualTo(ORDERS));
        }
    }

    static class SkippingTestCase extends Shop {
        @ExploreTest(seconds = 300, also = FAULT)
        void test(Cluster cluster, @ClientConfig("linger.ms=500") KafkaProducer<String, String> shop) {
            shipsAll(cluster, shop, Shipper.Habit.SKIPS_UNREADABLE_ORDERS);
        }
    }

    static class LenientTestCase extends Shop {
        @ExploreTest(seconds = 300, also = FAULT)
        void test(Cluster cluster, @ClientConfig("linger.ms=500") KafkaProducer<String, String> shop) {
            shipsAll(cluster, shop, Shipper.Habit.SHIPS_ANY_BYTES);
        }
    }

    static class DefaultTestCase extends Shop {
        @ExploreTest(seconds = 300)
        void test(Cluster cluster, KafkaProducer<String, String> shop) {
            shipsAll(cluster, shop, Shipper.Habit.GOES_ON);
        }
    }
}
