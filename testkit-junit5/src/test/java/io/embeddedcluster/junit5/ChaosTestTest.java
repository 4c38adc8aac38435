package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.world.junit.ChaosTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.Event;

/** A chaos test runs several times under faults, and says how to repeat a run that failed. */
@Tag("versions")
class ChaosTestTest {

    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final List<String> DESCRIPTIONS = new ArrayList<>();

    @Test
    void everyRunHasOtherFaultsAndNothingIsLeft() {
        RUNS.set(0);
        DESCRIPTIONS.clear();
        Runs.assertAllSucceeded(Runs.of(GoodTestCase.class), 3);
        assertThat(RUNS).hasValue(3);
        assertThat(DESCRIPTIONS).doesNotHaveDuplicates().hasSize(3);
    }

    @EmbeddedCluster(
            brokers = 3,
            quorum = 3,
            topics = @Topic(name = "orders", replicationFactor = 3, config = "min.insync.replicas=2"))
    static class GoodTestCase {

        @ChaosTest(runs = 3, everyMillis = 50)
        void nothingIsLost(Faults faults, KafkaProducer<String, String> producer) {
            RUNS.incrementAndGet();
            DESCRIPTIONS.add(faults.active().get(0).description());
            while (faults.active().get(0).timesFired() < 2) {
                producer.send(new ProducerRecord<>("orders", "a"));
                producer.flush();
            }
        }
    }

    @Test
    void seedIsTheSeedOfTheFirstRunAndEachRunCanBeRepeatedAlone() {
        DESCRIPTIONS.clear();
        Runs.assertAllSucceeded(Runs.of(SeededTestCase.class), 3);
        Runs.assertAllSucceeded(Runs.of(ThirdRunTestCase.class), 1);

        assertThat(DESCRIPTIONS.subList(0, 3)).doesNotHaveDuplicates();
        assertThat(DESCRIPTIONS.get(0)).contains("42");
        assertThat(DESCRIPTIONS.get(3)).isEqualTo(DESCRIPTIONS.get(2));
    }

    private static void describeStorm(Cluster cluster) {
        Fault storm = cluster.faults().active().get(0);
        DESCRIPTIONS.add(storm.description());
        cluster.await().until("a fault has fired", () -> storm.timesFired() > 0);
    }

    @EmbeddedCluster
    static class SeededTestCase {

        @ChaosTest(runs = 3, seed = 42, everyMillis = 5, faults = FaultKind.REFUSE)
        void runs(Cluster cluster) {
            describeStorm(cluster);
        }
    }

    @EmbeddedCluster
    static class ThirdRunTestCase {

        @ChaosTest(runs = 1, seed = 44, everyMillis = 5, faults = FaultKind.REFUSE)
        void runs(Cluster cluster) {
            describeStorm(cluster);
        }
    }

    @Test
    void aRunThatFailsSaysItsSeed() {
        EngineExecutionResults results = Runs.of(BadTestCase.class);

        Throwable failure = results.testEvents().failed().stream()
                .map(Event::getPayload)
                .map(payload -> payload.orElseThrow())
                .map(org.junit.platform.engine.TestExecutionResult.class::cast)
                .map(result -> result.getThrowable().orElseThrow())
                .findFirst()
                .orElseThrow();
        assertThat(failure).hasMessage("orders were lost");
        assertThat(failure.getSuppressed())
                .extracting(Throwable::getMessage)
                .anyMatch(message -> message.equals("To repeat the same faults: @ChaosTest(runs = 1, seed = 7L)"))
                .anyMatch(message -> message.startsWith("To repeat this run with the same seed"));
        assertThat(results.testEvents().started().count()).isOne();
    }

    @EmbeddedCluster
    static class BadTestCase {

        @ChaosTest(runs = 1, seed = 7)
        void loses(Cluster cluster) {
            throw new AssertionError("orders were lost");
        }
    }
}
