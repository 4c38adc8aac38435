package io.embeddedcluster.parity.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.ClientCertificate;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.Users;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients with right and wrong protocols and certificates meet the same on our brokers as on a real one. */
@Timeout(120)
class TlsParityTest {

    private static final byte[] API_VERSIONS =
            HexFormat.of().parseHex("0000000a" + "0012" + "0000" + "00000007" + "ffff");
    private static final int ANSWER_TIMEOUT_MILLIS = 60_000;
    private static final int NO_ANSWER_MILLIS = 500;

    private static Brokers brokers;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        brokers = new Brokers(directory);
    }

    @AfterAll
    static void stop() {
        brokers.close();
    }

    /** The columns: the port; the client's protocol, certificate and one more setting; a part of its outcome; a part of our journal. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOGIN               | PLAINTEXT      |         |  | TimeoutException            | METADATA without a valid login
            PLAINTEXT           | SASL_PLAINTEXT |         |  | enabled mechanisms are []   | ILLEGAL_SASL_STATE
            PLAINTEXT           | SSL            |         |  | TimeoutException            | the client began a TLS handshake, but this port has no TLS
            UNKNOWN_ISSUER      | SSL            |         |  | PKIX path building failed   | the client does not accept the certificate of the node
            EXPIRED             | SSL            |         |  | validity check failed       | the client does not accept the certificate of the node
            EXPIRED             | SSL            |         | ssl.endpoint.identification.algorithm= | validity check failed |
            OTHER_HOST          | SSL            |         |  | No subject alternative      | the client does not accept the certificate of the node
            OTHER_HOST          | SSL            |         | ssl.endpoint.identification.algorithm= | User:ANONYMOUS |
            PLAINTEXT           | PLAINTEXT      |         |  | User:ANONYMOUS              |
            TLS                 | SSL            | shop    |  | User:ANONYMOUS              |
            REQUIRED            | SSL            | shop    |  | User:CN=shop                |
            REQUIRED            | SSL            | alice   |  | User:CN=Alice,OU=Test,O=Org |
            REQUIRED            | SSL            |         |  | post-handshake messages     | the client showed no certificate
            REQUIRED            | SSL            | foreign |  | post-handshake messages     | the client showed no certificate
            REQUIRED            | SSL            | expired |  | certificate_unknown         | the certificate of the client is expired
            REQUIRED            | SSL            | shop    | ssl.protocol=TLSv1.2 | User:CN=shop         |
            REQUIRED            | SSL            |         | ssl.protocol=TLSv1.2 | SSL handshake failed | the client showed no certificate
            REQUESTED           | SSL            | shop    |  | User:CN=shop                |
            REQUESTED           | SSL            |         |  | User:ANONYMOUS              |
            REQUESTED           | SSL            | foreign |  | User:ANONYMOUS              |
            REQUESTED           | SSL            | expired |  | certificate_unknown         | the certificate of the client is expired
            MAPPED              | SSL            | alice   |  | User:alice                  |
            MAPPED              | SSL            | shop    |  | TimeoutException            | no rule of ssl.principal.mapping.rules matches
            REQUIRED_WITH_LOGIN | SASL_SSL       | alice   |  | User:shop                   |
            REQUIRED_WITH_LOGIN | SASL_SSL       |         |  | Received fatal alert        | the client showed no certificate
            """)
    void aClientMeetsTheSame(
            Port port, String protocol, String certificate, String setting, String outcome, String journal)
            throws Exception {
        Properties client = client(port, protocol, certificate, setting);
        Cluster ours = brokers.ours(port);
        int earlierEntries = ours.journal().entries().size();
        ListTopicsOptions limit = new ListTopicsOptions()
                .timeoutMs(outcome.equals("TimeoutException") ? NO_ANSWER_MILLIS : ANSWER_TIMEOUT_MILLIS);
        try (Admin atOurs = admin(
                        client,
                        ours.bootstrapServers(),
                        brokers.trustStore(port).path());
                Admin atReal = admin(client, brokers.realAddress(port), brokers.realTrustStore())) {
            KafkaFuture<Set<String>> ofOurs = atOurs.listTopics(limit).names();
            KafkaFuture<Set<String>> ofReal = atReal.listTopics(limit).names();

            assertThat(outcome(ofOurs)).isEqualTo(outcome(ofReal)).contains(outcome);
            if (journal != null) {
                awaitInJournal(ours, earlierEntries, journal);
            }
        }
    }

    private static Properties client(Port port, String protocol, String certificate, String setting) {
        Properties client = new Properties();
        client.setProperty("security.protocol", protocol);
        client.setProperty("ssl.truststore.password", TrustStoreFile.PASSWORD);
        client.setProperty("sasl.mechanism", "PLAIN");
        client.setProperty(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=shop password=secret;");
        if (certificate != null) {
            client.putAll(certificate(port, certificate).kafkaProperties());
        }
        if (setting != null) {
            String[] parts = setting.split("=", 2);
            client.setProperty(parts[0], parts[1]);
        }
        return client;
    }

    private static ClientCertificate certificate(Port port, String name) {
        Users users =
                brokers.ours(port.asksForCertificates() ? port : Port.REQUIRED).users();
        return switch (name) {
            case "alice" -> users.certificate(Brokers.ALICE);
            case "expired" -> users.expiredCertificate("shop");
            case "foreign" -> users.certificateOfUnknownIssuer("shop");
            default -> users.certificate(name);
        };
    }

    private static Admin admin(Properties client, String address, String trustStore) {
        Properties properties = new Properties();
        properties.putAll(client);
        properties.setProperty("bootstrap.servers", address);
        properties.setProperty("ssl.truststore.location", trustStore);
        return Admin.create(properties);
    }

    /** {@return the principal of the client, or its exception with the cause} */
    private static String outcome(KafkaFuture<Set<String>> visibleTopics) throws InterruptedException {
        try {
            Set<String> topics = visibleTopics.get();
            return topics.containsAll(Brokers.PRINCIPALS.keySet())
                    ? "User:ANONYMOUS"
                    : topics.stream().map(Brokers.PRINCIPALS::get).toList().toString();
        } catch (ExecutionException e) {
            return e.getCause() + ", caused by " + e.getCause().getCause();
        }
    }

    private static void awaitInJournal(Cluster cluster, int earlierEntries, String text) {
        cluster.await()
                .until(
                        "the journal says " + text,
                        () -> cluster.journal().entries().stream()
                                .skip(earlierEntries)
                                .anyMatch(entry -> entry.toString().contains(text)));
    }

    /** Kafka's client would read the alert as the length of an answer, and allocate 336 MiB for it. */
    @Test
    void plaintextToAPortWithTlsGetsTheSameAlert() throws IOException {
        Cluster ours = brokers.ours(Port.TLS);
        assertThat(answerToPlaintext(ours.bootstrapServers()))
                .isEqualTo(answerToPlaintext(brokers.realAddress(Port.TLS)))
                .startsWith("150303");
        awaitInJournal(ours, 0, "the client sent plaintext, but this port needs TLS");
    }

    private static String answerToPlaintext(String address) throws IOException {
        try (Socket socket = connect(SocketFactory.getDefault(), address)) {
            socket.getOutputStream().write(API_VERSIONS);
            return HexFormat.of().formatHex(socket.getInputStream().readAllBytes());
        }
    }

    @Test
    void afterARenewalOpenConnectionsLiveOnAndNewOnesSeeTheNewCertificate() throws Exception {
        assertRenews(brokers.realAddress(Port.RENEWED), brokers.realTrustStore(), () -> {
            brokers.loadNewKeyStore(brokers.realAddress(Port.PLAINTEXT));
            return true;
        });
        Fault renewed = assertRenews(
                brokers.ours(Port.RENEWED).bootstrapServers(),
                brokers.trustStore(Port.RENEWED).path(),
                brokers.certificate(Port.RENEWED)::renewed);
        assertThat(renewed.timesFired()).isPositive();
    }

    @Test
    void ourBrokersLoadNoKeyStores() {
        assertThatThrownBy(() ->
                        brokers.loadNewKeyStore(brokers.ours(Port.PLAINTEXT).bootstrapServers()))
                .hasMessageContaining("A change of listener.name.renewed.ssl.keystore.location is not supported");
    }

    /** All connections belong to one client, which tries to resume its TLS session. */
    private static <T> T assertRenews(String address, String trustStore, Callable<T> renewal) throws Exception {
        SocketFactory client = trustingClient(trustStore);
        try (Socket open = connect(client, address)) {
            BigInteger before = serialNumberAfterARequest(open);
            T result = renewal.call();
            Awaitility.await("a new connection sees the new certificate")
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofMillis(ANSWER_TIMEOUT_MILLIS))
                    .until(() -> {
                        try (Socket next = connect(client, address)) {
                            return !serialNumberAfterARequest(next).equals(before);
                        }
                    });
            assertThat(serialNumberAfterARequest(open)).isEqualTo(before);
            return result;
        }
    }

    private static BigInteger serialNumberAfterARequest(Socket socket) throws IOException {
        socket.getOutputStream().write(API_VERSIONS);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
        return ((X509Certificate) ((SSLSocket) socket).getSession().getPeerCertificates()[0]).getSerialNumber();
    }

    private static SocketFactory trustingClient(String trustStore) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(Path.of(trustStore).toFile(), TrustStoreFile.PASSWORD.toCharArray()));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private static Socket connect(SocketFactory factory, String address) throws IOException {
        String[] parts = address.split(":", 2);
        Socket socket = factory.createSocket(parts[0], Integer.parseInt(parts[1]));
        socket.setSoTimeout(ANSWER_TIMEOUT_MILLIS);
        return socket;
    }
}
