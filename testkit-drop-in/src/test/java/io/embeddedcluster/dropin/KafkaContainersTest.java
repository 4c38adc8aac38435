package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.InspectContainerResponse;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.redpanda.RedpandaContainer;

@Timeout(120)
@Tag("versions")
@SuppressWarnings("deprecation") // Testcontainers has replaced some classes that projects still use.
class KafkaContainersTest {

    /** Kafka stands in for Redpanda. */
    @BeforeAll
    static void acceptOtherReleases() {
        System.setProperty(ConfigurationParameters.DROP_IN_IGNORE, "version");
    }

    @AfterAll
    static void refuseOtherReleases() {
        System.clearProperty(ConfigurationParameters.DROP_IN_IGNORE);
    }

    @Test
    void variablesAreConfigsAndTheTagIsTheRelease() throws Exception {
        try (KafkaContainer kafka = new KafkaContainer("apache/kafka:3.8.0").withEnv("KAFKA_NUM_PARTITIONS", "4")) {
            kafka.start();

            Cluster cluster = Orders.requireServed(kafka, kafka.getBootstrapServers());
            assertThat(cluster.topic("orders").partitions()).hasSize(4);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.getBootstrapServers()))) {
                assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
                        .doesNotContainKey("transaction.version");
            }
        }
    }

    @Test
    void confluentAndRedpandaAreServed() throws Exception {
        try (ConfluentKafkaContainer confluent = new ConfluentKafkaContainer("confluentinc/cp-kafka:7.6.1");
                RedpandaContainer redpanda =
                        new RedpandaContainer("docker.redpanda.com/redpandadata/redpanda:v23.1.2")) {
            confluent.start();
            redpanda.start();

            Orders.requireServed(confluent, confluent.getBootstrapServers());
            Orders.requireServed(redpanda, redpanda.getBootstrapServers());
        }
    }

    @Test
    void portWithoutAServerNamesTheSettingThatHelps() throws Exception {
        WithoutDocker.assume();
        try (RedpandaContainer redpanda = new RedpandaContainer("docker.redpanda.com/redpandadata/redpanda:v23.1.2")) {
            redpanda.start();

            HttpResponse<String> answer = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create(redpanda.getAdminAddress() + "/v1/brokers"))
                                    .POST(HttpRequest.BodyPublishers.ofString("{}"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());

            assertThat(answer.statusCode()).isEqualTo(501);
            assertThat(answer.body())
                    .contains(
                            "testkit-drop-in does not serve port 9644 of ",
                            "-Dembeddedcluster.dropIn.docker=",
                            "redpandadata/redpanda leaves the image to Docker");
        }
    }

    @Test
    void brokerCanLearnItsPortAfterItsStartAsInOlderTestcontainers() throws Exception {
        WithoutDocker.assume();
        try (GenericContainer<?> kafka = new GenericContainer<>("confluentinc/cp-kafka:7.0.1")) {
            kafka.withExposedPorts(9092)
                    .withCommand("sh", "-c", "#!/bin/bash\n/etc/confluent/docker/run\n")
                    .start();
            String address = kafka.getHost() + ":" + kafka.getMappedPort(9092);
            String alter =
                    "kafka-configs --alter --bootstrap-server localhost:9092 --entity-type brokers --entity-name 1 --add-config ";

            assertThat(kafka.execInContainer(
                                    (alter + "advertised.listeners=[PLAINTEXT://" + address + "]").split(" ", -1))
                            .getExitCode())
                    .isZero();
            Orders.requireServed(kafka, address);
            assertThatThrownBy(() -> kafka.execInContainer((alter + "log.retention.ms=1").split(" ", -1)))
                    .hasMessageContaining("a change of advertised.listeners");
            assertThatThrownBy(() -> kafka.execInContainer(
                            (alter.replace("9092", "9") + "advertised.listeners=[PLAINTEXT://" + address + "]")
                                    .split(" ", -1)))
                    .hasMessageContaining("--bootstrap-server localhost:9 (expected: a listener of the container)");
        }
    }

    @Test
    void redpandaCanStartWithAScriptAsInQuarkus() throws Exception {
        WithoutDocker.assume();
        try (GenericContainer<?> redpanda = new ScriptedRedpanda("--smp 1 --kafka-addr OUTSIDE://0.0.0.0:9092")) {
            redpanda.start();

            Orders.requireServed(redpanda, redpanda.getHost() + ":" + redpanda.getMappedPort(9092));
        }
        assertThatThrownBy(() -> new ScriptedRedpanda("--set redpanda.enable_sasl=true").start())
                .rootCause()
                .hasMessageContaining("redpanda.enable_sasl");
    }

    private static final class ScriptedRedpanda extends GenericContainer<ScriptedRedpanda> {
        private static final String SCRIPT = "/var/lib/redpanda/redpanda.sh";

        private final String options;

        ScriptedRedpanda(String options) {
            super("redpandadata/redpanda:v24.1.2");
            this.options = options;
            addExposedPort(9092);
            setCommand("sh", "-c", "while test ! -f " + SCRIPT + "; do sleep 1; done; " + SCRIPT);
            setWaitStrategy(Wait.forLogMessage(".*Started Kafka API server.*", 1));
        }

        @Override
        protected void containerIsStarting(InspectContainerResponse container) {
            copyFileToContainer(Transferable.of("#!/bin/sh\nrpk redpanda start " + options), SCRIPT);
        }
    }

    @Test
    void unknownConfigAndLoginAreRefusedByName() {
        WithoutDocker.assume();
        assertThatThrownBy(() -> new KafkaContainer("apache/kafka:3.8.0")
                        .withEnv("KAFKA_NUM_PARTITONS", "4")
                        .start())
                .rootCause()
                .hasMessageContaining("num.partitons");
        assertThatThrownBy(() -> new KafkaContainer("apache/kafka:3.8.0")
                        .withEnv("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:SASL_PLAINTEXT,BROKER:PLAINTEXT")
                        .start())
                .rootCause()
                .hasMessageContaining("SASL with GSSAPI");
        assertThatThrownBy(() -> new KafkaContainer("apache/kafka:3.8.0")
                        .withEnv("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:9094,2@b:9094")
                        .start())
                .rootCause()
                .hasMessageContaining("several containers");
        assertThatThrownBy(() -> new RedpandaContainer("redpandadata/redpanda:v23.1.2")
                        .enableSasl()
                        .start())
                .rootCause()
                .hasMessageContaining("SASL");
    }

    @Test
    void brokerCanAdvertiseAProxy() throws Exception {
        WithoutDocker.assume();
        try (Network network = Network.newNetwork();
                org.testcontainers.containers.ToxiproxyContainer proxy =
                        new org.testcontainers.containers.ToxiproxyContainer("ghcr.io/shopify/toxiproxy:2.5.0")
                                .withNetwork(network);
                KafkaContainer kafka = new KafkaContainer("apache/kafka:3.8.0")
                        .withNetwork(network)
                        .withListener("kafka:19092", () -> proxy.getHost() + ":" + proxy.getMappedPort(8666))) {
            proxy.start();
            kafka.start();
            int port = proxy.getProxy("kafka", 19092).getProxyPort();

            Orders.requireServed(kafka, "localhost:" + port);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", "localhost:" + port))) {
                assertThat(admin.describeCluster().nodes().get())
                        .singleElement()
                        .satisfies(node -> assertThat(node.port()).isEqualTo(port));
            }
        }
    }
}
