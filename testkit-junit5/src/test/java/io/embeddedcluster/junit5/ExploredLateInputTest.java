package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The shipper has all orders before its first commit. So only a late order shows that a refused commit has ended its thread. */
@Timeout(600)
@Isolated
@Tag("explores")
@Tag("comparison")
@SuppressWarnings("FutureReturnValueIgnored") // The test sends as most tests do: all at once.
class ExploredLateInputTest {

    private static final List<String> ORDERS = List.of("coat", "hat", "shoes");
    private static final String COMMIT = "OFFSET_COMMIT of group shipping by client shipper";

    private static String summary(Class<?> testCase) {
        return Summaries.ofCases(testCase, "expel-member at the middle OFFSET_COMMIT[^,]*(, then late-input .*)?");
    }

    @Test
    void lateOrderShowsThatTheThreadHasEnded() {
        assertThat(summary(EndingTestCase.class))
                .contains(
                        " 1 passed, 1 with a bug",
                        "The last message of the test had waited for this fault.",
                        "world.faults().at(\"" + COMMIT + "\").onCall(1).inject(\"expel-member\")",
                        "world.faults().at(\"INPUT\").onCall(3).inject(\"late-input\")");
    }

    @Test
    void shipperThatGoesOnPassesWithLateInput() {
        assertThat(summary(LastingTestCase.class)).contains(" 2 passed, 0 with a bug, 0 not judged");
    }

    @Test
    void testThatReliesOnTheTimeOfItsSendsBlamesNoApplication() {
        assertThat(summary(HurriedTestCase.class))
                .contains(" 0 with a bug, 1 not judged", "The test also fails if its last message comes late.");
    }

    @Test
    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    void plainTestHoldsItsSendUntilTheOtherFaultHasStruck(
            World world, Cluster cluster, KafkaProducer<String, String> shop) {
        Fault expulsion = world.faults().at(COMMIT).inject("expel-member");
        world.faults().at("INPUT").onCall(3).inject("late-input");

        try (Shipper shipper = new Shipper(cluster.clientProperties(), Shipper.Habit.ENDS_AT_AN_ERROR)) {
            send(shop);

            assertThat(expulsion.timesFired()).isOne();
            assertThat(shipper.shipped()).isNotEmpty().doesNotContain("shoes");
        }
    }

    private static void send(KafkaProducer<String, String> shop) {
        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));
    }

    private static void shipsAll(Cluster cluster, KafkaProducer<String, String> shop, Shipper.Habit habit) {
        try (Shipper shipper = new Shipper(cluster.clientProperties(), habit)) {
            send(shop);
            await().untilAsserted(() -> assertThat(shipper.shipped()).containsAll(ORDERS));
        }
    }

    /** The pause of the producer puts all orders into one batch, however busy the machine is. */
    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    abstract static class Shop {}

    static class EndingTestCase extends Shop {
        @ExploreTest(seconds = 300)
        void test(Cluster cluster, @ClientConfig("linger.ms=500") KafkaProducer<String, String> shop) {
            shipsAll(cluster, shop, Shipper.Habit.ENDS_AT_AN_ERROR);
        }
    }

    static class LastingTestCase extends Shop {
        @ExploreTest(seconds = 300)
        void test(Cluster cluster, @ClientConfig("linger.ms=500") KafkaProducer<String, String> shop) {
            shipsAll(cluster, shop, Shipper.Habit.GOES_ON);
        }
    }

    static class HurriedTestCase extends Shop {
        @ExploreTest(seconds = 300)
        void test(Cluster cluster, @ClientConfig("linger.ms=500") KafkaProducer<String, String> shop) {
            try (Shipper shipper = new Shipper(cluster.clientProperties(), Shipper.Habit.GOES_ON)) {
                send(shop);
                await().atMost(Duration.ofSeconds(20))
                        .untilAsserted(() -> assertThat(shipper.parcels()).contains(ORDERS));
            }
        }
    }
}
