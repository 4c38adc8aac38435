package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.TopicView;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.parity.fixture.RealKraft;
import io.embeddedcluster.world.ClusterStateException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test on a Kafka cluster that runs already, and that serves others too. Its clients need TLS and a login. */
@Tag("comparison")
class ExistingEngineTest {

    private static final String PASSWORD = "secret-of-the-test";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    static Path directory;

    private static RealKraft brokers;
    private static String servers;

    @BeforeAll
    static void startCluster() throws Exception {
        keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=broker", "-ext", "san=ip:127.0.0.1", "-keystore", "keys");
        keytool("-exportcert", "-file", "certificate", "-keystore", "keys");
        keytool("-importcert", "-noprompt", "-file", "certificate", "-keystore", "trusted");
        brokers = RealKraft.launch(
                Files.createDirectory(directory.resolve("brokers")),
                1,
                List.of("-Xmx320m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                Map.of(
                        "listener.security.protocol.map",
                        "PLAINTEXT:SASL_SSL,CONTROLLER:PLAINTEXT",
                        "inter.broker.listener.name",
                        "PLAINTEXT",
                        "sasl.enabled.mechanisms",
                        "PLAIN",
                        "sasl.mechanism.inter.broker.protocol",
                        "PLAIN",
                        "listener.name.plaintext.plain.sasl.jaas.config",
                        LOGIN + "username=\"test\" password=\"" + PASSWORD + "\" user_test=\"" + PASSWORD + "\";",
                        "ssl.keystore.location",
                        directory.resolve("keys").toString(),
                        "ssl.keystore.password",
                        PASSWORD,
                        "ssl.truststore.location",
                        directory.resolve("trusted").toString(),
                        "ssl.truststore.password",
                        PASSWORD));
        servers = brokers.awaitAddresses();
        try (Admin others = Admin.create(client(PASSWORD))) {
            others.createTopics(List.of(new NewTopic("ledger", 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    private static void keytool(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("-alias", "broker", "-storepass", PASSWORD));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .inheritIO()
                .start();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).isZero();
    }

    @AfterAll
    static void endCluster() {
        brokers.close();
    }

    private static Properties client(String password) {
        Properties client = new Properties();
        client.putAll(Map.of(
                "bootstrap.servers",
                servers,
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                LOGIN + "username=\"test\" password=\"" + password + "\";",
                "ssl.truststore.location",
                directory.resolve("trusted").toString(),
                "ssl.truststore.password",
                PASSWORD));
        return client;
    }

    /** Returns a builder for a cluster that is reached with this password. */
    private static ClusterBuilder existing(String password) throws IOException {
        Path file = directory.resolve("client.properties");
        try (var out = Files.newBufferedWriter(file)) {
            client(password).store(out, null);
        }
        return Builders.withDefaultSettings(
                Cluster.builder().engine("existing"), Map.of("embeddedcluster.client.properties", file.toString()));
    }

    @Test
    void testGetsTopicsOfItsOwnAndTouchesNothingElse() throws Exception {
        try (Cluster cluster = existing(PASSWORD).topic("orders", 2).start()) {
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
                ProducerRecord<String, String> order = new ProducerRecord<>("orders", 1, null, "a coat");
                order.headers().add("size", new byte[] {'L'});
                producer.send(order).get();
            }
            assertThat(cluster.records("orders").get(0).headerText("size")).contains("L");
            assertThat(cluster.records("orders"))
                    .extracting(CommittedRecord::valueText)
                    .containsExactly(Optional.of("a coat"));
            assertThat(cluster.leaderOf("orders", 1)).isEqualTo(cluster.broker(1));
            cluster.await().topic("orders").isFullyInSync();
            assertThat(cluster.topics()).extracting(TopicView::name).containsExactly("orders");
            assertThatThrownBy(() -> cluster.deleteTopic("ledger")).hasMessageContaining("there is no topic ledger");
            assertThatThrownBy(() -> cluster.createTopic(TopicSpec.of("ledger", 1, 1)))
                    .hasMessageContaining("already exists");
            assertThatThrownBy(() -> cluster.broker(1).kill()).isInstanceOf(UnsupportedOperationException.class);
        }
        try (Admin others = Admin.create(client(PASSWORD))) {
            assertThat(others.listTopics().names().get()).containsExactly("ledger");
        }
    }

    @Test
    void aRefusedTopicLeavesNoOtherTopicBehind() throws Exception {
        assertThatThrownBy(existing(PASSWORD).topic("orders", 1).topic("ledger", 1)::start)
                .hasMessageContaining("already exists");

        try (Admin others = Admin.create(client(PASSWORD))) {
            assertThat(others.listTopics().names().get()).containsExactly("ledger");
        }
    }

    @Test
    void messageSaysThatTheLoginIsRefused() throws Exception {
        ClusterBuilder builder = existing("wrong");
        assertThatThrownBy(builder::start)
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("refuses the client")
                .hasMessageContaining("Authentication failed");
    }

    @Test
    void messageNamesTheClusterThatDoesNotAnswer() {
        ClusterBuilder builder = Builders.withDefaultSettings(
                Cluster.builder().engine("existing"), Map.of("embeddedcluster.bootstrap.servers", "127.0.0.1:1"));
        assertThatThrownBy(builder::start)
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("the cluster at 127.0.0.1:1 does not answer");
    }

    @Test
    void configsOfServersAreRefused() throws Exception {
        ClusterBuilder builder = existing(PASSWORD).brokerConfig("num.partitions", "3");
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("does not configure the servers");
    }
}
