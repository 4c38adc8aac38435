package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.KafkaContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.utility.DockerImageName;

/** The only class for Kafka that Testcontainers 1.19 has. */
@Timeout(120)
@Tag("versions")
@SuppressWarnings("deprecation") // Projects still use this class.
class OldKafkaContainerTest {

    @Test
    void oldClassIsServedWithEachKindOfQuorum() throws Exception {
        WithoutDocker.assume();
        DockerImageName image = DockerImageName.parse("confluentinc/cp-kafka:7.4.0");
        try (Network network = Network.newNetwork();
                GenericContainer<?> zookeeper = new GenericContainer<>("confluentinc/cp-zookeeper:7.4.0")
                        .withNetwork(network)
                        .withNetworkAliases("zookeeper")
                        .withEnv("ZOOKEEPER_CLIENT_PORT", "2181")) {
            zookeeper.start();
            try (KafkaContainer refused = new KafkaContainer(image)
                    .withNetwork(network)
                    .withExternalZookeeper("zookeeper:2181")
                    .withEnv("KAFKA_NUM_PARTITIONS", "many")) {
                // The ZooKeeper must be free for the next broker.
                assertThatThrownBy(refused::start).hasStackTraceContaining("num.partitions");
            }
            for (var kafka : List.of(
                    new KafkaContainer(image),
                    new KafkaContainer(image).withKraft(),
                    new KafkaContainer(image).withNetwork(network).withExternalZookeeper("zookeeper:2181"))) {
                try (kafka) {
                    kafka.start();
                    Orders.requireServed(kafka, kafka.getBootstrapServers());
                }
            }
        }
    }

    @Test
    void containersOfOneZooKeeperAreOneCluster() throws Exception {
        WithoutDocker.assume();
        try (Network network = Network.newNetwork();
                GenericContainer<?> zookeeper = new GenericContainer<>("confluentinc/cp-zookeeper:7.4.0")
                        .withNetwork(network)
                        .withNetworkAliases("zookeeper");
                KafkaContainer one = member(network, 1);
                KafkaContainer other = member(network, 2)) {
            Stream.of(zookeeper, one, other).forEach(GenericContainer::start);
            assertThat(Containers.shell(zookeeper, "zookeeper-shell localhost:2181 ls /brokers/ids | tail -1"))
                    .isEqualTo("[1, 2]\n");
            Orders.requireServed(one, other.getBootstrapServers());
            assertThatThrownBy(member(network, 2)::start)
                    .hasStackTraceContaining("the node id 2 in several containers");
        }
    }

    private static KafkaContainer member(Network network, int id) {
        return new KafkaContainer(DockerImageName.parse("confluentinc/cp-kafka:7.4.0"))
                .withNetwork(network)
                .withExternalZookeeper("zookeeper:2181")
                .withEnv("KAFKA_BROKER_ID", Integer.toString(id));
    }
}
