package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.opentest4j.AssertionFailedError;

/** With a history, the failure of a test begins with its cause. */
@Tag("portable")
class HistoryFailureTest {

    private static final String FINDING = "producer shop sent \"a coat\" to orders-0 twice";

    private static void orderTwice(Cluster cluster) throws Exception {
        Properties properties = cluster.clientProperties();
        properties.putAll(Map.of("client.id", "shop", "enable.idempotence", "false"));
        try (KafkaProducer<String, String> shop =
                        new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
                Fault lostAnswer =
                        cluster.faults().onEveryBroker().request(PRODUCE).once().loseAnswer()) {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            assertThat(lostAnswer.timesFired()).isOne();
        }
    }

    @Test
    void theFindingsOfATestComeBeforeItsOwnMessage() {
        List<Throwable> failures = Runs.failures(Runs.of(TwoFailuresTestCase.class));

        assertThat(failures.get(0))
                .hasMessageStartingWith("The history shows: " + FINDING)
                .hasMessageEndingWith("expected: <1> but was: <2>")
                .hasCauseInstanceOf(AssertionFailedError.class)
                .isInstanceOfSatisfying(
                        AssertionFailedError.class,
                        failure -> assertThat(failure.getActual().getValue()).isEqualTo(2));
        assertThat(failures.get(0).getSuppressed())
                .singleElement()
                .asString()
                .containsSubsequence("duplicate-batch: " + FINDING, "fault-fired");
        assertThat(failures.get(1)).isInstanceOf(IllegalStateException.class).hasMessage("another reason");
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"), history = true)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class TwoFailuresTestCase {

        @Test
        void first(Cluster cluster) throws Exception {
            orderTwice(cluster);
            assertEquals(1, cluster.records("orders").size());
        }

        @Test
        void second() {
            throw new IllegalStateException("another reason");
        }
    }

    @Test
    void aChaosTestHasAHistory() {
        Throwable failure = Runs.failures(Runs.of(ChaosTestCase.class)).get(0);

        assertThat(failure)
                .hasMessageStartingWith("The history shows: " + FINDING)
                .hasMessageEndingWith("the test's own words")
                .hasCauseInstanceOf(IllegalStateException.class);
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class ChaosTestCase {

        @ChaosTest(runs = 1, faults = FaultKind.WRONG_CLOCK)
        void fails(Cluster cluster) throws Exception {
            orderTwice(cluster);
            throw new IllegalStateException("the test's own words");
        }
    }

    @Test
    void aSharedClusterForgetsTheEffectsOfAnEarlierClass() {
        Runs.assertAllSucceeded(Runs.of(SharingTestCase.class, AlsoSharingTestCase.class), 2);
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"), lifetime = Lifetime.SHARED)
    static class SharingTestCase {

        @Test
        void ships(World world, KafkaProducer<String, String> shop) throws Exception {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            Effects<String> shipped = world.effects("shipped");
            shipped.add("a coat");
            shipped.check().happenedOnceFor("orders");
        }
    }

    static class AlsoSharingTestCase extends SharingTestCase {}
}
