package io.embeddedcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import io.embeddedcluster.internal.launcher.Main;
import io.embeddedcluster.support.OwnProcess;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Input that can have no effect is refused, and a secret stays secret. */
@Timeout(60)
class SmallGuardsTest {

    private static ClusterBuilder withCertificates() {
        return Cluster.builder()
                .security(SecurityProtocol.SSL)
                .brokerConfig("ssl.client.auth", "required")
                .user("shop", "open-sesame");
    }

    private static void connect(Properties client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.describeCluster().clusterId().get();
        }
    }

    @Test
    void aClusterTrustsOnlyItsOwnCertificates() throws Exception {
        try (Cluster one = withCertificates().start();
                Cluster other = withCertificates().start()) {
            Properties wrongTrust = one.clientProperties();
            wrongTrust.setProperty(
                    "ssl.truststore.location",
                    other.trustedCertificate().orElseThrow().path());
            Properties wrongKey = one.clientProperties();
            wrongKey.putAll(other.users().certificate("shop").kafkaProperties());

            connect(one.clientProperties());
            assertThatThrownBy(() -> connect(wrongTrust)).hasCauseInstanceOf(SslAuthenticationException.class);
            assertThatThrownBy(() -> connect(wrongKey)).hasCauseInstanceOf(SslAuthenticationException.class);
            assertThat(one.users().certificate("shop").toString()).doesNotContain("open-sesame");
        }
    }

    @Test
    void aClientWithOnlyRsaCipherSuitesConnects() {
        // The JVM makes its RSA key at the first use. Under load, this would stop the event loop of other tests too.
        CertificateAuthority.unknown().issueWithRsa(CertificateAuthority.LOCAL_HOST, false);
        try (Cluster cluster = withCertificates().start()) {
            Properties client = cluster.clientProperties();
            client.setProperty("ssl.enabled.protocols", "TLSv1.2");
            client.setProperty("ssl.cipher.suites", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

            assertThatCode(() -> connect(client)).doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"read topic orders,invoices", "read topic \"orders\"", "read group a,b"})
    void anAclForSeveralNamesIsRefused(String acl) {
        assertThatThrownBy(withCertificates().acl("shop", acl)::start)
                .hasMessageContaining("write one ACL for each name");
    }

    @Test
    void aFaultOrAQuestionWithoutAnEffectIsRefused() {
        try (Cluster cluster = Cluster.builder().start()) {
            assertThatThrownBy(() -> cluster.faults()
                            .onEveryBroker()
                            .request(KafkaRequest.PRODUCE)
                            .topic("\"orders\""))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> cluster.history().findings()).hasMessageContaining("history = true");
        }
    }

    @Test
    void refusedDescriptionsHaveKafkasMessages() {
        try (Cluster cluster = Cluster.builder().start();
                Admin admin = Admin.create(cluster.clientProperties())) {
            ClientQuotaFilter filter =
                    ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("team")));

            assertThatThrownBy(() -> admin.describeUserScramCredentials(List.of("ann"))
                            .description("ann")
                            .get())
                    .hasMessageEndingWith("Attempt to describe a user credential that does not exist: ann");
            assertThatThrownBy(
                            () -> admin.describeClientQuotas(filter).entities().get())
                    .hasMessageEndingWith("Unsupported entity type team");
        }
    }

    @Test
    void theTokenEndpointServesOthersBesideHalfARequestAndRefusesALongBody() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .security(SecurityProtocol.SASL_PLAINTEXT)
                .brokerConfig("sasl.enabled.mechanisms", "OAUTHBEARER")
                .start()) {
            URI endpoint = URI.create(cluster.clientProperties().getProperty("sasl.oauthbearer.token.endpoint.url"));
            try (Socket stalling = new Socket(endpoint.getHost(), endpoint.getPort())) {
                stalling.getOutputStream()
                        .write("POST /token HTTP/1.1\r\nContent-Length: 9\r\n\r\ngrant".getBytes(UTF_8));

                connect(cluster.clientProperties());
                HttpRequest large = HttpRequest.newBuilder(endpoint)
                        .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[(1 << 20) + 1]))
                        .build();
                assertThat(HttpClient.newHttpClient()
                                .send(large, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(413);
            }
        }
    }

    @Test
    @Tag("slow")
    void aFrameThatIsLargerThanTheHeapIsRefused() throws Exception {
        try (OwnProcess cluster = new OwnProcess(Main.class, 64, "--brokers=1")) {
            String[] address = cluster.announced("bootstrap.servers").split(":", 2);
            try (Socket client = new Socket(address[0], Integer.parseInt(address[1]))) {
                client.getOutputStream()
                        .write(ByteBuffer.allocate(4).putInt(90 << 20).array());

                assertThat(client.getInputStream().read()).isNegative();
            }
            assertThat(cluster.end()).isZero();
        }
    }
}
