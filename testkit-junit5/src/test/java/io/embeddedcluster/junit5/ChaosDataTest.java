package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.FaultKind.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import io.embeddedcluster.world.junit.WorldResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each run of a chaos test begins with the same data, unless the test relies on the cluster of its class. */
@Tag("versions")
class ChaosDataTest {

    private static final String BY_NAME = MethodOrderer.MethodName.class.getName();

    /** Places one order, and expects only this order. */
    abstract static class OneOrder {

        private static final List<String> ITEMS = List.of("coat");

        @ChaosTest(runs = 2, everyMillis = 5, faults = WRONG_CLOCK, shrinkSeconds = 0)
        void inAStorm(Cluster cluster, KafkaProducer<String, String> producer, Storm storm) throws Exception {
            producer.send(new ProducerRecord<>("orders", ITEMS.get(0))).get();
            cluster.await().until("a fault has come and gone", () -> !storm.lastsFor(1));

            assertThat(cluster.records("orders")).hasSize(1);
        }
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class PlainTestCase extends OneOrder {}

    @EmbeddedCluster(topics = @Topic(name = "orders"), lifetime = Lifetime.SHARED)
    static class SharedTestCase extends OneOrder {}

    @ParameterizedTest
    @ValueSource(classes = {PlainTestCase.class, SharedTestCase.class})
    void runDoesNotSeeTheRecordsOfAnEarlierRun(Class<?> testCase) {
        Runs.assertAllSucceeded(Runs.of(testCase), 2);
    }

    @Test
    void parallelRunsHaveTheirOwnClusters() {
        Runs.assertAllSucceeded(Runs.inParallel(PlainTestCase.class), 2);
    }

    @Test
    void otherTestsOfTheClassKeepTheirCluster() {
        Runs.assertAllSucceeded(
                Runs.with(Map.of("junit.jupiter.testmethod.order.default", BY_NAME), NeighboursTestCase.class), 4);
    }

    static class NeighboursTestCase extends PlainTestCase {

        @Test
        void before(KafkaProducer<String, String> producer) throws Exception {
            assertThat(producer.send(new ProducerRecord<>("orders", "hat"))
                            .get()
                            .offset())
                    .isZero();
        }

        @Test
        void later(Cluster cluster) {
            assertThat(cluster.records("orders")).singleElement().asString().contains("hat");
        }
    }

    @Test
    void seedOfTheSettingsReachesEachRun() {
        Runs.assertAllSucceeded(Runs.with(Map.of("embeddedcluster.seed", "17"), SeededTestCase.class), 2);
    }

    static class SeededTestCase extends PlainTestCase {

        @BeforeEach
        void hasSeed(Cluster cluster) {
            assertThat(cluster.seed()).isEqualTo(17);
        }
    }

    static Stream<Arguments> signs() {
        return Stream.of(
                Arguments.of(StaticClusterTestCase.class, "a static field or a @BeforeAll method has the cluster"),
                Arguments.of(AfterAllTestCase.class, "the method countsAll uses the cluster"),
                Arguments.of(OneInstanceTestCase.class, "all runs use the same test instance"),
                Arguments.of(OrderedTestCase.class, "(expected: no @TestMethodOrder)"),
                Arguments.of(CountingTestCase.class, "the static field placed can carry state"),
                Arguments.of(AtomicTestCase.class, "the static field PLACED can carry state"),
                Arguments.of(LedgerTestCase.class, "the static field LEDGER can carry state"),
                Arguments.of(FixedPortTestCase.class, "the cluster has fixed ports"));
    }

    @ParameterizedTest
    @MethodSource("signs")
    void runsOfATestThatReliesOnSharingMeetTheEarlierData(Class<?> testCase, String sign) {
        assertThat(Runs.failures(Runs.of(testCase))).singleElement().satisfies(failure -> {
            assertThat(failure).hasMessageContaining("Expected size: 1 but was: 2");
            assertThat(failure.getSuppressed())
                    .anySatisfy(note -> assertThat(note)
                            .hasMessageStartingWith("This run has begun with the data of the earlier runs, because ")
                            .hasMessageContaining(sign));
        });
    }

    static class StaticClusterTestCase extends PlainTestCase {
        @WorldResource
        static Cluster cluster;
    }

    static class AfterAllTestCase extends PlainTestCase {

        @AfterAll
        static void countsAll(Cluster cluster) {
            assertThat(cluster.records("orders")).hasSize(2);
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstanceTestCase extends PlainTestCase {}

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class OrderedTestCase extends PlainTestCase {}

    static class CountingTestCase extends PlainTestCase {
        static int placed;
    }

    static class AtomicTestCase extends PlainTestCase {
        static final AtomicInteger PLACED = new AtomicInteger();
    }

    record Ledger(List<String> orders) {}

    static class LedgerTestCase extends PlainTestCase {
        static final Ledger LEDGER = new Ledger(new ArrayList<>());
    }

    static class FixedPortTestCase extends OneOrder {

        @RegisterExtension
        static final ClusterExtension CLUSTER =
                new ClusterExtension(Cluster.builder().topic("orders", 1).brokerPortBase(freePort() - 1));

        private static int freePort() {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
