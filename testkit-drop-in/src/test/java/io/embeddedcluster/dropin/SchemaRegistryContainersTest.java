package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.redpanda.RedpandaContainer;

class SchemaRegistryContainersTest {

    /** Kafka stands in for Redpanda. */
    @BeforeAll
    static void acceptOtherReleases() {
        System.setProperty(ConfigurationParameters.DROP_IN_IGNORE, "version");
    }

    @AfterAll
    static void refuseOtherReleases() {
        System.clearProperty(ConfigurationParameters.DROP_IN_IGNORE);
    }

    @BeforeEach
    void withoutDocker() {
        WithoutDocker.assume();
    }

    @Test
    void registryIsANodeOfItsKafkaWithItsOwnLife() {
        try (KafkaContainer kafka = Registries.kafka();
                GenericContainer<?> registry =
                        Registries.beside(kafka).withEnv("SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL", "full")) {
            registry.start();
            Cluster cluster = (Cluster) DropIn.clusterOf(kafka);
            String url = Registries.url(registry);
            assertThat(Registries.register(url, "orders-value").body()).contains("\"id\":1");

            kafka.getDockerClient().pauseContainerCmd(kafka.getContainerId()).exec();
            assertThat(Registries.get(url + "/config").body()).contains("FULL");
            kafka.getDockerClient().unpauseContainerCmd(kafka.getContainerId()).exec();

            registry.stop();
            assertThat(cluster.nodes()).filteredOn(node -> !node.isRunning()).containsExactly(cluster.schemaRegistry());
            registry.start();
            assertThat(Registries.get(Registries.url(registry) + "/subjects").body())
                    .isEqualTo("[\"orders-value\"]");
        }
    }

    @Test
    void registryNeedsItsKafkaAndBearsNoSecondRegistry() {
        try (KafkaContainer kafka = Registries.kafka();
                GenericContainer<?> lost =
                        Registries.beside(kafka).withEnv("SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS", "kafka:1");
                GenericContainer<?> first = Registries.beside(kafka);
                GenericContainer<?> second = Registries.beside(kafka)) {
            assertThatThrownBy(lost::start).hasStackTraceContaining("kafka:1 (expected: the network alias and a port");
            first.start();
            assertThatThrownBy(second::start).hasStackTraceContaining("a second schema registry");
        }
    }

    @Test
    void redpandaHasItsRegistry() {
        try (RedpandaContainer redpanda = new RedpandaContainer("docker.redpanda.com/redpandadata/redpanda:v23.1.2")) {
            redpanda.start();
            Cluster cluster = (Cluster) DropIn.clusterOf(redpanda);
            assertThat(Registries.get(redpanda.getSchemaRegistryAddress() + "/subjects")
                            .body())
                    .isEqualTo("[]");
            assertThat(cluster.topics()).isEmpty();

            assertThat(Registries.register(redpanda.getSchemaRegistryAddress(), "orders-value")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(cluster.schemaRegistry().subjects()).containsExactly("orders-value");
        }
    }
}
