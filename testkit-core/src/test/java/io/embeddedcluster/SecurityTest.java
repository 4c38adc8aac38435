package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients use TLS and log in. */
@Tag("versions")
class SecurityTest {

    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

    /** Longer than a request may be before a login, and than the slices in which a broker encrypts. */
    private static final String LONG_ORDER = "order 1".repeat(100_000);

    private static ClusterBuilder builder(SecurityProtocol protocol) {
        ClusterBuilder builder = Cluster.builder().brokers(2).topic("orders", 2).security(protocol);
        if (protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL) {
            builder.user("orders", "se\"cret").user("billing", "money");
        }
        return builder;
    }

    private static Properties login(Cluster cluster, String mechanism, String user, String password) {
        Properties properties = cluster.clientProperties();
        properties.setProperty("sasl.mechanism", mechanism);
        properties.setProperty(
                "sasl.jaas.config",
                (mechanism.equals("PLAIN") ? PLAIN : SCRAM) + " required username=\"" + user + "\" password=\""
                        + password.replace("\"", "\\\"") + "\";");
        return properties;
    }

    private static void exchange(Properties properties) throws Exception {
        Properties reader = new Properties();
        reader.putAll(properties);
        reader.putAll(Map.of("group.id", "billing", "auto.offset.reset", "earliest"));
        try (KafkaProducer<String, String> producer =
                        new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(reader, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>("orders", LONG_ORDER)).get();
            consumer.subscribe(List.of("orders"));
            assertThat(consumer.poll(Duration.ofSeconds(30)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(LONG_ORDER);
            consumer.commitSync();
        }
    }

    private static void askForTopics(Properties properties) throws Exception {
        try (Admin admin = Admin.create(properties)) {
            assertThat(admin.listTopics().names().get()).contains("orders");
        } catch (ExecutionException e) {
            throw (Exception) e.getCause();
        }
    }

    private static void awaitInJournal(Cluster cluster, String text) {
        cluster.await()
                .until(
                        "the journal says " + text,
                        () -> cluster.journal().entries().stream()
                                .anyMatch(entry -> entry.toString().contains(text)));
    }

    @ParameterizedTest
    @EnumSource
    void clientPropertiesAreEnough(SecurityProtocol protocol) throws Exception {
        try (Cluster cluster = builder(protocol).start()) {
            exchange(cluster.clientProperties());
            cluster.addBroker();
            cluster.leaderOf("orders", 0).kill();
            cluster.await().topic("orders").hasLeaders();
            askForTopics(cluster.clientProperties());
            cluster.check();
        }
    }

    @ParameterizedTest
    @CsvSource({"SASL_PLAINTEXT,PLAIN", "SASL_PLAINTEXT,SCRAM-SHA-256", "SASL_SSL,SCRAM-SHA-512"})
    void eachMechanismProvesThePassword(SecurityProtocol protocol, String mechanism) throws Exception {
        try (Cluster cluster = builder(protocol).start()) {
            exchange(login(cluster, mechanism, "orders", "se\"cret"));
            String refusal = mechanism.equals("PLAIN")
                    ? "Authentication failed: Invalid username or password"
                    : "Authentication failed during authentication due to invalid credentials with SASL mechanism "
                            + mechanism;
            for (String[] wrong : new String[][] {{"orders", "secret"}, {"nobody", "se\"cret"}}) {
                assertThatThrownBy(() -> askForTopics(login(cluster, mechanism, wrong[0], wrong[1])))
                        .isInstanceOf(SaslAuthenticationException.class)
                        .hasMessage(refusal);
            }
            awaitInJournal(cluster, refusal + " (wrong password for user orders)");
            awaitInJournal(cluster, " no user nobody)");
        }
    }

    @Test
    void aSingleUserIsMadeIfThereIsNone() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .security(SecurityProtocol.SASL_PLAINTEXT)
                .topic("orders", 1)
                .start()) {
            assertThat(cluster.users().names()).hasSize(1);
            askForTopics(cluster.clientProperties());
        }
    }

    @Test
    void usersChangeWhileTheClusterRuns() throws Exception {
        try (Cluster cluster = builder(SecurityProtocol.SASL_PLAINTEXT).start();
                Admin connected = Admin.create(cluster.clientProperties("billing"))) {
            connected.listTopics().names().get();
            Properties before = cluster.clientProperties("billing");
            cluster.users().changePassword("billing", "more money");

            assertThatThrownBy(() -> askForTopics(before)).isInstanceOf(SaslAuthenticationException.class);
            askForTopics(cluster.clientProperties("billing"));

            cluster.users().remove("billing");
            assertThat(connected.listTopics().names().get()).contains("orders");
            assertThatThrownBy(() -> cluster.clientProperties("billing"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("there is no user billing (expected: one of [orders])");

            cluster.users().add("stock", "boxes");
            askForTopics(cluster.clientProperties("stock"));
        }
    }

    @Test
    void aClientThatMustLogInAgainNoticesThatItsUserIsGone() throws Exception {
        try (Cluster cluster = builder(SecurityProtocol.SASL_PLAINTEXT)
                        .brokerConfig("connections.max.reauth.ms", "1500")
                        .start();
                Admin connected = Admin.create(cluster.clientProperties("billing"))) {
            long end = System.nanoTime() + Duration.ofSeconds(4).toNanos();
            while (System.nanoTime() < end) {
                connected.listTopics().names().get(); // logs in again twice
            }
            cluster.users().remove("billing");

            assertThatThrownBy(() -> {
                        while (System.nanoTime() < end + Duration.ofSeconds(30).toNanos()) {
                            connected.listTopics().names().get();
                        }
                    })
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void mechanismsThatAreNotEnabledAreRefused() throws Exception {
        try (Cluster cluster = builder(SecurityProtocol.SASL_PLAINTEXT)
                .brokerConfig("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .start()) {
            exchange(cluster.clientProperties());
            assertThatThrownBy(() -> askForTopics(login(cluster, "PLAIN", "orders", "se\"cret")))
                    .isInstanceOf(UnsupportedSaslMechanismException.class)
                    .hasMessage("Client SASL mechanism 'PLAIN' not enabled in the server, enabled mechanisms are"
                            + " [SCRAM-SHA-512]");
            awaitInJournal(cluster, "SASL mechanism PLAIN is not enabled, only [SCRAM-SHA-512]");
        }
    }

    @Test
    void aLoginWhereThereIsNoneIsRefused() {
        try (Cluster cluster = builder(SecurityProtocol.PLAINTEXT).start()) {
            Properties properties = login(cluster, "PLAIN", "orders", "secret");
            properties.setProperty("security.protocol", "SASL_PLAINTEXT");
            assertThatThrownBy(() -> askForTopics(properties))
                    .isInstanceOf(IllegalSaslStateException.class)
                    .hasMessage("Unexpected handshake request with client mechanism PLAIN, enabled mechanisms are []");
        }
    }

    @Test
    void aClientThatDoesNotTrustTheCertificateLeaves() {
        try (Cluster cluster = builder(SecurityProtocol.SSL).start()) {
            Properties properties = new Properties();
            properties.setProperty("bootstrap.servers", cluster.bootstrapServers());
            properties.setProperty("security.protocol", "SSL");
            assertThatThrownBy(() -> askForTopics(properties)).isInstanceOf(SslAuthenticationException.class);
            awaitInJournal(cluster, "the client does not accept the certificate of the node");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"expired", "other host", "unknown issuer"})
    void aWrongCertificateKeepsNewClientsAwayUntilItIsRenewed(String flaw) throws Exception {
        try (Cluster cluster = builder(SecurityProtocol.SSL).brokers(1).start();
                Admin connected = Admin.create(cluster.clientProperties())) {
            connected.listTopics().names().get();
            CertificateFaults certificate = cluster.faults().certificate(cluster.broker(1));
            String complaint = switch (flaw) {
                case "expired" -> "validity check failed";
                case "other host" -> "No subject alternative";
                default -> "unable to find valid certification path";
            };
            try (Fault wrong = switch (flaw) {
                case "expired" -> certificate.expired();
                case "other host" -> certificate.ofHost("kafka.example.com");
                default -> certificate.ofUnknownIssuer();
            }) {
                assertThatThrownBy(() -> askForTopics(cluster.clientProperties()))
                        .isInstanceOf(SslAuthenticationException.class)
                        .hasStackTraceContaining(complaint);
                assertThat(wrong.timesFired()).isPositive();
                connected.listTopics().names().get();
            }
            askForTopics(cluster.clientProperties());
        }
    }

    @Test
    void aBrokerWithoutTlsHasNoCertificate() {
        try (Cluster cluster = builder(SecurityProtocol.PLAINTEXT).start()) {
            CertificateFaults certificate = cluster.faults().certificate(cluster.broker(1));
            assertThatThrownBy(certificate::expired)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("broker-1 has no certificate");
            assertThatThrownBy(() -> certificate.ofHost("")).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"SASL_PLAINTEXT,PLAINTEXT", "PLAINTEXT,SSL"})
    void aClientOfAnotherProtocolGetsNoAnswer(SecurityProtocol brokers, SecurityProtocol client) {
        try (Cluster cluster = builder(brokers).start()) {
            Properties properties = new Properties();
            properties.setProperty("bootstrap.servers", cluster.bootstrapServers());
            properties.setProperty("security.protocol", client.name());
            properties.setProperty("default.api.timeout.ms", "1000");
            properties.setProperty("request.timeout.ms", "1000");
            assertThatThrownBy(() -> askForTopics(properties)).isInstanceOf(TimeoutException.class);
        }
    }

    @Test
    void wrongSettingsAreRefusedBeforeAnythingStarts() {
        assertThatThrownBy(() -> Cluster.builder().user("orders", "secret").start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("users: [orders], but security: PLAINTEXT (expected: SASL_PLAINTEXT or SASL_SSL if there"
                        + " are users, or SSL with ssl.client.auth)");
        assertThatThrownBy(() -> Cluster.builder().user("orders", "secret").user("orders", "other"))
                .hasMessageContaining("named twice");
        assertThatThrownBy(() -> Cluster.builder()
                        .security(SecurityProtocol.SASL_SSL)
                        .user("orders", "")
                        .start())
                .hasMessage("user orders without a password (expected: a name and a password)");
        assertThatThrownBy(() -> Cluster.builder().user("orders", null))
                .hasMessage("user orders without a password (expected: a name and a password)");
        assertThatThrownBy(() -> Cluster.builder()
                        .brokerConfig("connections.max.reauth.ms", "500")
                        .start())
                .hasMessageContaining("connections.max.reauth.ms");
        assertThatThrownBy(() -> Cluster.builder()
                        .brokerConfig("sasl.enabled.mechanisms", "GSSAPI")
                        .start())
                .hasMessageContainingAll("sasl.enabled.mechanisms", "GSSAPI", "OAUTHBEARER");
    }
}
