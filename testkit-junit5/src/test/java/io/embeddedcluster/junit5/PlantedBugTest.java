package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.BrokerBug.APPENDS_DUPLICATES;
import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.junit5.fixture.LimitedProvider;
import io.embeddedcluster.world.Lifetime;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** A planted bug makes a good test fail, and does nothing else. */
class PlantedBugTest {

    @Test
    void theSameTestFailsOnlyWithTheBug() {
        EngineExecutionResults results = Runs.of(OrdersTestCase.class);

        results.testEvents()
                .assertStatistics(statistics -> statistics.succeeded(1).failed(1));
        assertThat(Runs.failures(results).get(0))
                .hasMessageStartingWith("duplicate-batch")
                .hasMessageContaining("planted bug APPENDS_DUPLICATES");
        assertThat(entries(results)).containsEntry("planted bug APPENDS_DUPLICATES", "fired 2 times");
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"), lifetime = Lifetime.METHOD)
    static class OrdersTestCase {

        @Test
        @PlantedBug(APPENDS_DUPLICATES)
        void anOrderIsStoredOnce(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            storeAnOrderAndCheck(cluster, shop);
        }

        private static void storeAnOrderAndCheck(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            cluster.faults().onEveryBroker().request(PRODUCE).once().loseAnswer();

            shop.send(new ProducerRecord<>("orders", "a coat")).get();

            cluster.check();
        }

        @Test
        void withoutTheBug(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            storeAnOrderAndCheck(cluster, shop);
        }
    }

    private static Map<String, String> entries(EngineExecutionResults results) {
        Map<String, String> entries = new HashMap<>();
        results.allEvents().reportingEntryPublished().stream()
                .forEach(event -> entries.putAll(
                        event.getRequiredPayload(ReportEntry.class).getKeyValuePairs()));
        return entries;
    }

    @Test
    void theBugsOfAClassAndOfAMethodAddUpAndEndWithTheTest() {
        EngineExecutionResults results = Runs.of(ClassTestCase.class);

        Runs.assertAllSucceeded(results, 1);
        assertThat(entries(results))
                .containsEntry("planted bug SKIPS_RECORDS", "fired 0 times")
                .containsEntry("planted bug APPENDS_DUPLICATES", "fired 0 times");
    }

    @EmbeddedCluster
    @PlantedBug(BrokerBug.SKIPS_RECORDS)
    static class ClassTestCase {

        @Test
        @PlantedBug(APPENDS_DUPLICATES)
        void doesNothing(Cluster cluster) {
            assertThat(cluster.history().isRecording()).isFalse();
        }

        @AfterAll
        static void theBugsAreGone(Cluster cluster) {
            assertThat(cluster.journal().entries())
                    .filteredOn(entry -> entry.kind().equals("heal"))
                    .hasSize(2);
        }
    }

    @Test
    void anEngineWithoutBugsSkipsTheTest() {
        Runs.with(
                        Map.of("embeddedcluster.engine", "limited", LimitedProvider.MISSING, "PLANTED_BUGS"),
                        OrdersTestCase.class)
                .testEvents()
                .assertStatistics(
                        statistics -> statistics.aborted(1).succeeded(1).failed(0));
    }

    @Test
    void wrongUseGetsAClearError() {
        assertThat(Runs.failures(Runs.of(WrongTestCase.class)))
                .map(failure -> String.valueOf(failure.getMessage()))
                .satisfiesExactlyInAnyOrder(
                        message -> assertThat(message).endsWith("it names no bug (expected: at least one)"),
                        message -> assertThat(message).endsWith("there is no cluster (expected: @EmbeddedCluster)"));
    }

    static class WrongTestCase {

        @Test
        @PlantedBug({})
        void noBug() {}

        @Test
        @PlantedBug(APPENDS_DUPLICATES)
        void noCluster() {}
    }
}
