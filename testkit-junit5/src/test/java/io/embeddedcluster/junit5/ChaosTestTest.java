package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Faults;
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
@SuppressWarnings("deprecation") // the older name must keep working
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
                .anyMatch(message -> message.equals("To repeat the same faults: @ChaosTest(seed = 7L)"))
                .anyMatch(message -> message.startsWith("To repeat this run with the same seed"));
        assertThat(results.testEvents().started().count()).isOne();
    }

    @EmbeddedCluster
    static class BadTestCase {

        @ChaosTest(runs = 5, seed = 7)
        void loses(Cluster cluster) {
            throw new AssertionError("orders were lost");
        }
    }
}
