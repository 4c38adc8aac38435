package io.embeddedcluster.parity.kafka;

import static io.embeddedcluster.SecurityProtocol.PLAINTEXT;
import static io.embeddedcluster.SecurityProtocol.SASL_PLAINTEXT;
import static io.embeddedcluster.SecurityProtocol.SASL_SSL;
import static io.embeddedcluster.SecurityProtocol.SSL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.parity.fixture.IsolatedClasses;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The same application works with each security protocol and mechanism, and with each version of Kafka's own client. */
@Timeout(120)
class SecuredClientsTest {

    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String KAFKAS_HANDLER =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler";

    private static final List<Cluster> CLUSTERS = new ArrayList<>();

    /** The key is a name for messages. */
    private static final Map<String, Setup> SETUPS = new LinkedHashMap<>();

    private record Setup(Cluster cluster, Properties properties) {}

    @BeforeAll
    static void start() {
        start(PLAINTEXT, "PLAIN");
        start(SSL, "PLAIN");
        start(SASL_PLAINTEXT, "PLAIN");
        start(SASL_SSL, "PLAIN");
        start(SASL_PLAINTEXT, "SCRAM-SHA-256");
        start(SASL_SSL, "SCRAM-SHA-512");
        start(SASL_SSL, "OAUTHBEARER");
        Cluster cluster = start(SASL_PLAINTEXT, "OAUTHBEARER");
        Properties production = cluster.clientProperties();
        production.setProperty("sasl.login.callback.handler.class", KAFKAS_HANDLER);
        SETUPS.put("kafkas-handler", new Setup(cluster, production));
        System.setProperty(ALLOWED_URLS, cluster.users().tokens().url());
    }

    private static Cluster start(SecurityProtocol protocol, String mechanism) {
        Cluster cluster = Cluster.builder()
                .security(protocol)
                .brokerConfig("sasl.enabled.mechanisms", mechanism)
                .start();
        CLUSTERS.add(cluster);
        SETUPS.put(protocol + "-" + mechanism, new Setup(cluster, cluster.clientProperties()));
        return cluster;
    }

    @AfterAll
    static void stop() {
        System.clearProperty(ALLOWED_URLS);
        CLUSTERS.forEach(Cluster::close);
    }

    @ParameterizedTest
    @MethodSource("io.embeddedcluster.parity.kafka.ClientVersionsTest#versions")
    void theApplicationNeedsOnlyTheClientProperties(String version) throws Exception {
        boolean canLogIn = version.compareTo("3.9") > 0;
        List<String> files = new ArrayList<>();
        List<String> expected = new ArrayList<>(List.of(version));
        for (Map.Entry<String, Setup> each : SETUPS.entrySet()) {
            Setup setup = each.getValue();
            if (canLogIn || !setup.properties().containsKey("sasl.mechanism")) {
                String topic = each.getKey() + "-" + version;
                setup.cluster().createTopic(TopicSpec.of(topic, 1, 1));
                files.add(file(setup.properties(), topic));
                expected.add(topic + ": [order 1]");
            }
        }

        assertThat(run(version, files).lines()).containsExactlyElementsOf(expected);
        assumeTrue(canLogIn, "Kafka's client before 3.9 uses a method that Java no longer has");
    }

    private static String file(Properties properties, String topic) throws IOException {
        StringWriter text = new StringWriter();
        properties.store(text, null);
        return text + "client.id=" + topic;
    }

    /** Kafka registers its SASL clients once for the whole JVM. If they stayed, each version would use those of the first version. */
    private static String run(String version, List<String> files) throws Exception {
        Path jar = Path.of(System.getProperty("kafka.clients.directory"), "kafka-clients-" + version + ".jar");
        List<Provider> ofOtherTests = removeKafkasProviders();
        try {
            return IsolatedClasses.run(
                    SecuredClientProgram.class,
                    List.of(jar),
                    String.join(SecuredClientProgram.SEPARATOR, files),
                    () -> {});
        } finally {
            removeKafkasProviders();
            ofOtherTests.forEach(Security::addProvider);
        }
    }

    private static List<Provider> removeKafkasProviders() {
        List<Provider> providers = Stream.of(Security.getProviders())
                .filter(provider -> provider.getClass().getName().startsWith("org.apache.kafka."))
                .toList();
        providers.forEach(provider -> Security.removeProvider(provider.getName()));
        return providers;
    }
}
