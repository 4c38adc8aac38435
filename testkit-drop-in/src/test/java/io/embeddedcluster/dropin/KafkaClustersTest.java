package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.freePort;
import static io.embeddedcluster.dropin.Containers.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.KafkaContainer;

@Timeout(120)
@Tag("versions")
class KafkaClustersTest {
    private static final String TOPICS = "/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9093 ";

    @BeforeEach
    void requireNoDocker() {
        WithoutDocker.assume();
    }

    private static KafkaContainer kafka() {
        return new KafkaContainer("apache/kafka:3.9.0");
    }

    @Test
    void kafkaTopicsRunsBesideHarmlessVariables() throws Exception {
        try (KafkaContainer kafka = kafka().withEnv("CONFLUENT_METRICS_ENABLE", "false")
                .withEnv("KAFKA_NUM_IO_THREADS", "2")
                .waitingFor(Wait.forLogMessage(".*started \\(kafka.server.KafkaServer\\).*", 1))) {
            kafka.start();
            assertThat(shell(kafka, TOPICS + "--create --topic orders --partitions 2 --config retention.ms=5000"))
                    .isEqualTo("Created topic orders.\n");
            assertThat(shell(kafka, TOPICS + "--create --topic orders || echo failed"))
                    .contains("already exists", "failed");
            shell(
                    kafka,
                    TOPICS + "--create --if-not-exists --topic orders && " + TOPICS
                            + "--alter --topic orders --partitions 3");
            await().untilAsserted(() -> assertThat(shell(kafka, TOPICS + "--describe"))
                    .contains("PartitionCount: 3", "retention.ms=5000", "Partition: 2\tLeader: 1"));
            shell(kafka, TOPICS + "--delete --topic orders");
            await().until(() -> shell(kafka, TOPICS + "--list").isBlank());
        }
    }

    @Test
    void clientComesBackToANewContainerOnAFixedPort() throws Exception {
        try (KafkaContainer kafka = kafka()) {
            kafka.setPortBindings(List.of(freePort() + ":9092"));
            kafka.start();
            Orders.sendAround(kafka.getBootstrapServers(), () -> {
                kafka.stop();
                kafka.start();
            });
            assertThat(DropIn.<Cluster>clusterOf(kafka).records("orders")).hasSize(1);
        }
    }

    private static KafkaContainer member(Network network, int id) {
        return kafka().withNetwork(network)
                .withEnv(Map.of(
                        "KAFKA_NODE_ID",
                        Integer.toString(id),
                        "KAFKA_CONTROLLER_QUORUM_VOTERS",
                        "0@a:9094,1@b:9094,7@c:9094",
                        "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR",
                        "3"));
    }

    @Test
    void containersOfOneQuorumAreOneClusterThatSurvivesTheLossOfALeader() throws Exception {
        try (Network network = Network.newNetwork();
                KafkaContainer a = member(network, 0);
                KafkaContainer b = member(network, 1);
                KafkaContainer c = member(network, 7)) {
            c.start();
            Stream.of(a, b).parallel().forEach(KafkaContainer::start);
            assertThat(
                            shell(
                                    a,
                                    "kafka-log-dirs --describe --bootstrap-server localhost:9093 | grep -o '\"logDirs\"' | wc -l; kafka-metadata-shell ls /brokers"))
                    .isEqualTo("3\n0\n1\n7\n");
            shell(a, TOPICS + "--create --topic orders --replication-factor 3");
            Cluster cluster = Orders.requireServed(b, c.getBootstrapServers());
            int id = cluster.leaderOf("orders", 0).id();
            KafkaContainer leader = id == 0 ? a : id == 1 ? b : c;
            KafkaContainer other = id == 0 ? b : a;
            leader.stop();
            Orders.send(other.getBootstrapServers(), "a hat");
            assertThat(cluster.leaderOf("orders", 0).id()).isNotEqualTo(id);
            leader.start();
            await().until(() -> cluster.topic("orders").isFullyInSync());
            other.getDockerClient().restartContainerCmd(other.getContainerId()).exec();
            await().until(() -> cluster.topic("orders").isFullyInSync());
            assertThat(cluster.records("orders")).hasSize(2);
            assertThatThrownBy(member(network, 8).withEnv("KAFKA_BROKER_RACK", "north")::start)
                    .hasStackTraceContaining("ignore=broker.rack");
        }
    }

    @Test
    void threeContainersAreThreeVotersInTheirRacks() throws Exception {
        try (Network network = Network.newNetwork();
                KafkaContainer a = member(network, 0).withEnv("KAFKA_BROKER_RACK", "north");
                KafkaContainer b = member(network, 1).withEnv("KAFKA_BROKER_RACK", "south");
                KafkaContainer c = member(network, 7).withEnv("KAFKA_BROKER_RACK", "west")) {
            Stream.of(a, b, c).forEach(KafkaContainer::start);
            Cluster cluster = DropIn.clusterOf(a);
            assertThat(cluster.zone("west").nodes()).contains(cluster.broker(7));

            c.stop();
            createTopic(a, "with-two-voters", Duration.ofSeconds(60));
            b.stop();
            assertThatThrownBy(() -> createTopic(a, "with-one-voter", Duration.ofSeconds(1)))
                    .hasCauseInstanceOf(RetriableException.class);

            b.start();
            createTopic(a, "with-two-voters-again", Duration.ofSeconds(60));
        }
    }

    private static void createTopic(KafkaContainer kafka, String name, Duration limit) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.getBootstrapServers()))) {
            admin.createTopics(
                            List.of(new NewTopic(name, Map.of(0, List.of(0)))),
                            new CreateTopicsOptions().timeoutMs((int) limit.toMillis()))
                    .all()
                    .get();
        }
    }

    @Test
    void oneContainerAsksForThreeBrokersAndSurvivesTheLossOfItsLeader() throws Exception {
        try (KafkaContainer kafka = kafka().withEnv("EMBEDDEDCLUSTER_BROKERS", "3");
                KafkaContainer plain = kafka()) {
            kafka.start();
            plain.start();
            Cluster cluster = DropIn.clusterOf(kafka);

            Orders.sendAround(
                    kafka.getBootstrapServers(),
                    () -> cluster.leaderOf("orders", 0).kill());

            assertThat(cluster.records("orders")).hasSize(2);
            assertThat(DropIn.<Cluster>clusterOf(plain).brokers()).hasSize(1);
        }
    }

    @Test
    void numberOfBrokersMustBePossible() {
        assertThatThrownBy(kafka().withEnv("EMBEDDEDCLUSTER_BROKERS", "three")::start)
                .hasStackTraceContaining("(expected: a whole number)");
        try (Network network = Network.newNetwork()) {
            assertThatThrownBy(kafka().withNetwork(network).withEnv("EMBEDDEDCLUSTER_BROKERS", "3")::start)
                    .hasStackTraceContaining("3 in a Network (expected: 1, and one container for each broker)");
        }
    }

    @Test
    void clientLogsInOverTlsWithTheKeysOfTheTest(@TempDir Path folder) throws Exception {
        Path keys = folder.resolve("keys.p12");
        List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", keys.toString()));
        keytool.addAll(List.of(
                "-genkeypair -keyalg EC -dname CN=shop -ext san=dns:localhost -storepass locked".split(" ", -1)));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        String module = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
        try (KafkaContainer kafka = kafka().withCopyToContainer(
                        Transferable.of(Files.readAllBytes(keys)), "/etc/kafka/secrets/keys.p12")
                .withCopyToContainer(Transferable.of("locked\n"), "/etc/kafka/secrets/password")
                .withEnv(Map.of(
                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                        "PLAINTEXT:SASL_SSL,BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "KAFKA_SSL_KEYSTORE_FILENAME",
                        "keys.p12",
                        "KAFKA_SSL_KEYSTORE_CREDENTIALS",
                        "password",
                        "KAFKA_SASL_ENABLED_MECHANISMS",
                        "PLAIN",
                        "KAFKA_LISTENER_NAME_PLAINTEXT_PLAIN_SASL_JAAS_CONFIG",
                        module + "user_shop=\"secret\";"))) {
            kafka.start();
            Function<String, Admin> login = password -> Admin.create(Map.of(
                    "bootstrap.servers",
                    kafka.getBootstrapServers(),
                    "security.protocol",
                    "SASL_SSL",
                    "sasl.mechanism",
                    "PLAIN",
                    "sasl.jaas.config",
                    module + "username=shop password=" + password + ";",
                    "ssl.truststore.location",
                    keys.toString(),
                    "ssl.truststore.password",
                    "locked"));
            try (Admin shop = login.apply("secret");
                    Admin stranger = login.apply("wrong")) {
                shop.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                        .all()
                        .get();
                assertThatThrownBy(stranger.listTopics().names()::get)
                        .hasCauseInstanceOf(SaslAuthenticationException.class);
            }
            await().until(() -> shell(kafka, TOPICS + "--list").equals("orders\n"));
        }
    }
}
