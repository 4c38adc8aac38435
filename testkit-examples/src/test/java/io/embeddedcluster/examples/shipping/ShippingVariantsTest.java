package io.embeddedcluster.examples.shipping;

import static io.embeddedcluster.fault.FaultKind.KILL_LEADER;
import static io.embeddedcluster.fault.FaultKind.POWER_LOSS;
import static io.embeddedcluster.fault.FaultKind.RESET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** The chaos test of the shipping service tells its wrong variant from its correct variant. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ShippingVariantsTest {

    private static EngineExecutionResults run(Class<?> testCase) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testCase))
                .execute();
    }

    @Test
    @Tag("slow")
    void serviceThatTrustsRedisAloneFailsWithTheLostWriteAndShrinksToOneFault() {
        EngineExecutionResults results = run(TrustsRedisTestCase.class);

        Throwable failure = results.testEvents()
                .failed()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow();
        assertThat(String.valueOf(failure.getMessage()).lines().limit(3))
                .anyMatch(line -> line.matches(".*SET.*seen:order-.*"))
                .anyMatch(line -> line.contains("was shipped twice"));
        assertThat(results.containerEvents().reportingEntryPublished().stream()
                        .map(event -> event.getRequiredPayload(ReportEntry.class)
                                .getKeyValuePairs()
                                .get("shrinking")))
                .singleElement()
                .asString()
                .startsWith("The smallest schedule that fails has 1 of ")
                .contains("POWER_LOSS of redis-1");
    }

    /** The table has no unique key on the order. The seed makes sure that Redis loses its power in some run. */
    @DirtiesContext
    @TestPropertySource(properties = "order.constraint=NOT NULL")
    @EmbeddedRedis(cluster = false, seed = 1, config = "appendonly=yes")
    @EmbeddedCluster(
            brokers = 3,
            seed = 1,
            topics = @Topic(name = "orders", partitions = 3, config = "min.insync.replicas=2"))
    static class TrustsRedisTestCase extends OrdersAreShippedOnceTest {

        @Override
        @ChaosTest(
                everyMillis = 100,
                faults = {KILL_LEADER, POWER_LOSS, RESET})
        void eachOrderIsShippedOnce(World world, Storm storm, Cluster kafka, KafkaProducer<String, String> shop)
                throws Exception {
            super.eachOrderIsShippedOnce(world, storm, kafka, shop);
        }
    }

    @Test
    @Tag("seeds")
    void correctServicePassesFiftyRuns() {
        Events runs = run(FiftyRunsTestCase.class).testEvents();

        assertThat(runs.failed()
                        .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                                .getThrowable()
                                .orElseThrow()
                                .toString()))
                .isEmpty();
        assertThat(runs.succeeded().count()).isEqualTo(50);
    }

    @DirtiesContext
    static class FiftyRunsTestCase extends OrdersAreShippedOnceTest {

        @Override
        @ChaosTest(
                runs = 50,
                everyMillis = 100,
                faults = {KILL_LEADER, POWER_LOSS, RESET})
        void eachOrderIsShippedOnce(World world, Storm storm, Cluster kafka, KafkaProducer<String, String> shop)
                throws Exception {
            super.eachOrderIsShippedOnce(world, storm, kafka, shop);
        }
    }
}
