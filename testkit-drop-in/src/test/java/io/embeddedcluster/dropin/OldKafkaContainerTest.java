package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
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
                    .withEnv("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:1,2@b:1")) {
                // The ZooKeeper must be free for the next broker.
                assertThatThrownBy(refused::start).hasStackTraceContaining("several containers");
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
}
