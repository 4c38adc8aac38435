package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The users of a cluster whose brokers ask for certificates. {@code TlsParityTest} compares the answers of brokers with Kafka's. */
@Tag("portable")
class MutualTlsTest {

    private static final String RULES = "ssl.principal.mapping.rules";

    private static ClusterBuilder mutual() {
        return Cluster.builder().security(SecurityProtocol.SSL).brokerConfig("ssl.client.auth", "required");
    }

    private static Set<String> topics(Properties properties) throws Exception {
        try (Admin admin = Admin.create(properties)) {
            return admin.listTopics().names().get();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"SSL | DEFAULT", "SSL | RULE:^CN=([^,]*).*$/$1/U", "SASL_SSL |"})
    void eachUserHasItsOwnRights(SecurityProtocol protocol, String rules) throws Exception {
        String billing = "CN=billing, O=Example";
        ClusterBuilder builder = mutual().security(protocol)
                .topic("orders", 1)
                .topic("bills", 1)
                .user("shop", " gehëim ")
                .user(billing, "money")
                .acl("shop", "describe topic orders");
        try (Cluster cluster = (rules == null ? builder : builder.brokerConfig(RULES, rules)).start()) {
            cluster.users().grant(billing, "describe topic bills");
            assertThat(topics(cluster.clientProperties())).containsExactly("orders");
            assertThat(topics(cluster.clientProperties(billing))).containsExactly("bills");
            assertThat(cluster.users().acls(billing)).containsExactly("describe topic bills");

            cluster.users().revoke("shop", "describe topic orders");
            assertThat(topics(cluster.clientProperties("shop"))).isEmpty();
        }
    }

    @Test
    void usersAndBrokersComeAndGo() throws Exception {
        try (Cluster cluster = mutual().topic("orders", 1).start()) {
            assertThat(cluster.users().names()).hasSize(1);
            cluster.users().add("stock", "boxes");
            Properties stock = cluster.clientProperties("stock");
            stock.setProperty("bootstrap.servers", cluster.addBroker().address());
            Set<String> ofCertificate =
                    cluster.users().certificate("stock").kafkaProperties().keySet();

            cluster.users().remove("stock");
            assertThat(topics(stock)).as("a certificate outlives its user").containsExactly("orders");

            stock.keySet().removeAll(ofCertificate);
            assertThatThrownBy(() -> topics(stock)).hasCauseInstanceOf(SslAuthenticationException.class);
        }
    }

    @Test
    void theFilesNameTheUserAndGoWithTheCluster() throws Exception {
        List<Path> files;
        try (Cluster cluster = mutual().user("Smith, John #1", "secret").start()) {
            ClientCertificate certificate = cluster.users().certificate("Smith, John #1");
            assertThat(cluster.clientProperties()).containsAllEntriesOf(certificate.kafkaProperties());
            try (InputStream pem = Files.newInputStream(Path.of(certificate.pemPath()))) {
                X509Certificate read = (X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(pem);
                assertThat(read.getSubjectX500Principal().getName()).isEqualTo("CN=Smith\\, John \\#1");
            }
            files = Stream.of(certificate.path(), certificate.pemPath(), certificate.keyPemPath())
                    .map(Path::of)
                    .toList();
            assertThat(files).allSatisfy(file -> assertThat(file).isNotEmptyFile());
        }
        assertThat(files).noneSatisfy(file -> assertThat(file).exists());
    }

    @Test
    void onlyUsersOfMutualTlsHaveCertificates() {
        try (Cluster mutual = mutual().start();
                Cluster oneWay =
                        Cluster.builder().security(SecurityProtocol.SASL_SSL).start()) {
            assertThatThrownBy(() -> mutual.users().expiredCertificate("nobody"))
                    .hasMessage("there is no user nobody (expected: one of [client])");
            assertThatThrownBy(() -> mutual.users().add("XY=shop", "secret"))
                    .hasMessageContaining("distinguished name");
            assertThatThrownBy(() -> oneWay.users().certificate("client"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("the users have no certificates");
        }
    }

    @Test
    void wrongSettingsAreRefusedBeforeAnythingStarts() {
        assertRefused(
                mutual().security(SecurityProtocol.SASL_PLAINTEXT),
                "ssl.client.auth is set, but security: SASL_PLAINTEXT (expected: SSL or SASL_SSL)");
        assertRefused(mutual().brokerConfig("ssl.client.auth", "true"), "required, requested, none");
        assertRefused(mutual().brokerConfig("broker-1.ssl.client.auth", "none"), "the same value for all brokers");
        assertRefused(
                mutual().brokerConfig("ssl.client.auth", "none").user("shop", "secret"), "or SSL with ssl.client.auth");
        assertRefused(mutual().user("XY=shop", "secret"), "user XY=shop (expected: a name without =");
        assertRefused(mutual().brokerConfig(RULES, "CN=(.*)"), "(expected: DEFAULT or RULE:");
        assertRefused(Cluster.builder().brokerConfig(RULES, "DEFAULT"), "no certificate names a principal");
        assertRefused(
                mutual().security(SecurityProtocol.SASL_SSL).brokerConfig(RULES, "DEFAULT"),
                "no certificate names a principal");
        assertRefused(
                mutual().brokerConfig(RULES, "RULE:^OU=(.*)$/$1/")
                        .user("shop", "secret")
                        .acl("shop", "read topic orders"),
                "user shop can have no ACLs (expected: a rule in ssl.principal.mapping.rules that matches CN=shop)");
    }

    private static void assertRefused(ClusterBuilder builder, String message) {
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
