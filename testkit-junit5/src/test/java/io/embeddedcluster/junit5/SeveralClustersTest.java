package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.ClusterLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.WorldResource;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One test has several Kafka clusters with names. */
class SeveralClustersTest {

    @Nested
    @EmbeddedCluster(name = "east", brokers = 2, quorum = 3, topics = @Topic(name = "orders"))
    @EmbeddedCluster(name = "west", topics = @Topic(name = "orders"))
    class EastAndWest {

        @WorldResource
        @ClusterName("east")
        private Cluster east;

        @WorldResource
        @ClusterName("west")
        private Cluster west;

        @Test
        void oneWorldHasBothClusters(World world) {
            assertThat(world.clusters()).containsExactly(east, west);
            assertThat(west.nodes()).map(ClusterNode::name).containsExactly("west-broker-1", "west-quorum-1");
            assertThat(world.journal().entries())
                    .map(entry -> entry.node())
                    .contains("east-broker-2", "east-quorum-3", "west-broker-1");
            assertThat(west.seed()).isEqualTo(east.seed());
            assertThat(west.clusterId()).isNotEqualTo(east.clusterId());
            assertThat(west.describe()).startsWith("cluster west: seed=");
        }

        @Test
        void injectedClientUsesItsOwnCluster(@ClusterName("west") KafkaProducer<String, String> producer)
                throws Exception {
            producer.send(new ProducerRecord<>("orders", "scarf")).get();

            assertThat(west.records("orders"))
                    .anyMatch(record -> record.toString().contains("scarf"));
            assertThat(east.records("orders"))
                    .noneMatch(record -> record.toString().contains("scarf"));
        }

        @RepeatedTest(2)
        void eachTestFindsBothClustersWhole() {
            assertThat(west.faults().active()).isEmpty();
            assertThat(west.broker(1).isPaused()).isFalse();

            west.faults().clients().refusedBy(west.broker(1));
            west.broker(1).pause();
        }

        @Test
        @EmbeddedCluster(name = "east", brokers = 1)
        void methodReplacesOnlyTheClusterOfItsName(World world) {
            assertThat(east.brokers()).hasSize(1);
            assertThat(east.quorum()).hasSize(3);
            assertThat(world.clusters()).containsExactly(east, west);
        }

        @Test
        void instanceGetsTheAddressesOfEachCluster(World world) {
            Properties properties = world.application("mirror", 1, instance -> () -> {})
                    .instance(1)
                    .properties();

            assertThat(properties.getProperty("east.bootstrap.servers").split(","))
                    .hasSize(2);
            assertThat(properties).containsKey("west.bootstrap.servers").doesNotContainKey("bootstrap.servers");
        }

        @Test
        void splitBetweenTheClustersHoldsOnlyTheClientsOfTheirLink(
                World world, @ClusterName("east") KafkaProducer<String, String> local) throws Exception {
            ClusterLink wan = world.link("wan", west, east);
            try (var remote = new KafkaProducer<>(wan.properties(), new StringSerializer(), new StringSerializer())) {
                remote.send(new ProducerRecord<>("orders", "coat")).get();
                Future<?> held;
                try (Fault split = world.faults().split(Set.copyOf(east.nodes()), Set.copyOf(west.nodes()))) {
                    held = remote.send(new ProducerRecord<>("orders", "hat"));
                    world.await().until("the split holds a request", () -> split.timesFired() > 0);
                    local.send(new ProducerRecord<>("orders", "belt")).get();
                    assertThat(held).isNotDone();
                }
                held.get();

                assertThat(wan.reset()).isPositive();
            }
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> world.link("loop", east, east))
                    .withMessageEndingWith("(expected: two different clusters of this world)");
        }
    }

    @Test
    void worldRefusesTwoClustersOfOneName() {
        try (Cluster one = Cluster.builder().name("east").start();
                Cluster other = Cluster.builder().name("east").start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> World.of(one, other))
                    .withMessageContainingAll("two clusters have a node east-broker-1", "different names");
        }
    }

    @Test
    void splitWithoutALinkFailsItsTestAndTheReportHasBothClusters() {
        assertThat(Runs.failures(Runs.of(NoLinkTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContainingAll("A fault never fired: split", "world.link(name, near, far)"));
        assertThat(Runs.failures(Runs.of(FailingTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getSuppressed()[0])
                        .hasMessageContainingAll("  broker-1 ", "  west-broker-1 ", "Picture of the run"));
    }

    @EmbeddedCluster
    @EmbeddedCluster(name = "west")
    static class NoLinkTestCase {
        @Test
        void splits(World world, Cluster unnamed, @ClusterName("west") Cluster west) {
            world.faults().split(Set.copyOf(unnamed.brokers()), Set.copyOf(west.brokers()));
        }
    }

    @EmbeddedCluster
    @EmbeddedCluster(name = "west")
    static class FailingTestCase {
        @Test
        void fails(Cluster unnamed) {
            assertThat(unnamed.brokers()).isEmpty();
        }
    }

    static List<Arguments> misuses() {
        return List.of(
                Arguments.of(SameNameTestCase.class, "two clusters have the name east (expected: different names"),
                Arguments.of(NoNamesTestCase.class, "two clusters have no name (expected: different names"),
                Arguments.of(BadNameTestCase.class, "name: \"East 1\" (expected: a word in lower case"),
                Arguments.of(UnknownNameTestCase.class, "no such cluster (expected: one of [\"east\"])"),
                Arguments.of(AmbiguousTestCase.class, "(expected: @ClusterName with one of [\"east\", \"west\"])"));
    }

    @ParameterizedTest
    @MethodSource("misuses")
    void wrongNameIsRefused(Class<?> testCase, String message) {
        assertThat(Runs.failures(Runs.of(testCase)))
                .first()
                .satisfies(failure -> assertThat(failure).hasMessageContaining(message));
    }

    abstract static class WantsCluster {
        @Test
        void getsCluster(Cluster cluster) {
            assertThat(cluster).isNull();
        }
    }

    @EmbeddedCluster(name = "east")
    @EmbeddedCluster(name = "east")
    static class SameNameTestCase extends WantsCluster {}

    @EmbeddedCluster
    @EmbeddedCluster(brokers = 2)
    static class NoNamesTestCase extends WantsCluster {}

    @EmbeddedCluster(name = "East 1")
    static class BadNameTestCase extends WantsCluster {}

    @EmbeddedCluster(name = "east", brokers = 0)
    @EmbeddedCluster(name = "west", brokers = 0)
    static class AmbiguousTestCase extends WantsCluster {}

    @EmbeddedCluster(name = "east", brokers = 0)
    static class UnknownNameTestCase {
        @Test
        void getsCluster(@ClusterName("west") Cluster cluster) {
            assertThat(cluster).isNull();
        }
    }
}
