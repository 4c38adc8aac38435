package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid values are refused before anything starts. */
class SpecTest {

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 65_535, 65_537})
    void replicationFactorThatKafkasProtocolCannotSay(int replicationFactor) {
        assertThatThrownBy(() -> TopicSpec.of("orders", 1, replicationFactor))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("replicationFactor: " + replicationFactor + " (expected: 1 to");
    }

    @ParameterizedTest
    @CsvSource({"23000,23000", "23000,23002", "23002,23000"})
    void brokersAndQuorumNodesOnTheSamePorts(int brokerPortBase, int quorumPortBase) {
        assertThatThrownBy(() -> start(brokerPortBase, quorumPortBase))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("brokerPortBase: " + brokerPortBase)
                .hasMessageContaining("quorumPortBase: " + quorumPortBase)
                .hasMessageContaining("at least 3 apart");
    }

    @Test
    void aTopicHasTheReplicasOfTheBrokersThatThereAreInTheEnd() {
        try (Cluster cluster = Cluster.builder().topic("orders", 1).brokers(3).start()) {
            assertThat(cluster.topic("orders").partition(0).replicas()).hasSize(3);
        }
    }

    @Test
    void brokersAndQuorumNodesOnNeighbouringPorts() {
        try (Cluster cluster = start(23_000, 23_003)) {
            assertThat(cluster.bootstrapServers()).isEqualTo("127.0.0.1:23001,127.0.0.1:23002,127.0.0.1:23003");
            assertThat(cluster.quorumConnectString()).isEqualTo("127.0.0.1:23004,127.0.0.1:23005,127.0.0.1:23006");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "localhost:",
                ":2181",
                "localhost:x",
                "localhost:0",
                "localhost:65536",
                "a:1,",
                "a:1;b:1",
                "a:1 b:1",
                "a:1/kafka"
            })
    void connectStringsThatNameNoServers(String connectString) {
        assertThatThrownBy(() ->
                        Cluster.builder().quorumConnectString(connectString).start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("quorumConnectString: \"" + connectString + "\"")
                .hasMessageContaining("(expected: host:port");
    }

    @Test
    @SuppressWarnings("NullAway") // null is the value of a property that is not set
    void configsWithoutValue() {
        String absent = System.getProperty("io.embeddedcluster.absent");
        assertThatThrownBy(() ->
                        Cluster.builder().brokerConfig("broker.rack", absent).start())
                .hasMessage("brokerConfig: broker.rack is null (expected: a value)");
        assertThatThrownBy(
                        () -> Cluster.builder().quorumConfig("tickTime", absent).start())
                .hasMessage("quorumConfig: tickTime is null (expected: a value)");
        assertThatThrownBy(() -> Cluster.builder()
                        .topic(TopicSpec.of("orders", 1, 1).withConfig("retention.ms", absent))
                        .start())
                .hasMessage("topic orders: retention.ms is null (expected: a value)");
    }

    @Test
    void topicsThatKafkaCannotTellApart() {
        assertThatThrownBy(() -> Cluster.builder()
                        .topic("orders.new", 1)
                        .topic("orders_new", 1)
                        .start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("topic orders_new collides with topic orders.new"
                        + " (expected: names that differ in more than '.' and '_')");
    }

    @Test
    void quorumNodesBesideAQuorumOutside() {
        assertThatThrownBy(() -> Cluster.builder()
                        .quorum(3)
                        .quorumConnectString("localhost:2181")
                        .start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("quorum: 3");
    }

    @Test
    void onlyAnEnsembleThatIsOutside() {
        assertThatThrownBy(() -> Cluster.builder()
                        .brokers(0)
                        .quorumConnectString("localhost:2181")
                        .start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("brokers: 0");
    }

    private static Cluster start(int brokerPortBase, int quorumPortBase) {
        return Cluster.builder()
                .brokers(3)
                .quorum(3)
                .brokerPortBase(brokerPortBase)
                .quorumPortBase(quorumPortBase)
                .start();
    }
}
