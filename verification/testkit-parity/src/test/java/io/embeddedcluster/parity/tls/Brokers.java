package io.embeddedcluster.parity.tls;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import io.embeddedcluster.internal.host.live.certificate.KeyStoreFile;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.parity.fixture.RealKraft;
import io.embeddedcluster.world.TrustedCertificate;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;

/**
 * One real broker with a listener for each {@link Port}, and one of our clusters for each. Each listener trusts the clients of its
 * cluster. A client learns its principal from the topics that it sees: each principal may describe one topic, and ANONYMOUS sees all.
 */
final class Brokers implements AutoCloseable {

    static final String ALICE = "CN=Alice, OU=Test, O=Org, L=Berlin, C=DE";
    static final String PASSWORD = "secret";

    /** The key is the name of the topic that the principal may describe. */
    static final Map<String, String> PRINCIPALS = Map.of(
            "whole-name", "User:CN=Alice,OU=Test,O=Org,L=Berlin,C=DE",
            "mapped-name", "User:alice",
            "common-name", "User:CN=shop",
            "login-name", "User:shop");

    private static final Map<String, String> AUTHORIZER = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS;User:admin;User:CN=admin");

    private final Map<Port, Cluster> ours = new EnumMap<>(Port.class);
    private final CertificateAuthority realAuthority = CertificateAuthority.unknown();
    private final TrustStoreFile realTrust = TrustStoreFile.write(realAuthority);
    private final List<KeyStoreFile> keyStores = new ArrayList<>();
    /** One for each listener, and the last one for the controller. */
    private final List<Integer> realPorts = freePorts(Port.values().length + 1);

    private final RealKraft real;

    Brokers(Path directory) throws Exception {
        for (Port port : Port.values()) {
            ours.put(port, start(port));
        }
        real = RealKraft.launch(directory, 1, List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), realConfigs());

        certificate(Port.EXPIRED).expired().mayNotFire();
        certificate(Port.OTHER_HOST).ofHost(Port.FOREIGN_HOST).mayNotFire();
        certificate(Port.UNKNOWN_ISSUER).ofUnknownIssuer().mayNotFire();
        real.awaitAddresses();
        createTopicsAndAcls(realAdministrator());
    }

    private static Cluster start(Port port) throws Exception {
        ClusterBuilder builder = Cluster.builder().security(port.protocol);
        AUTHORIZER.forEach(builder::brokerConfig);
        port.configs.forEach(builder::brokerConfig);
        if (port.needsLogin() || port.asksForCertificates()) {
            Stream.of("admin", "shop", ALICE).forEach(user -> builder.user(user, PASSWORD));
        }
        Cluster cluster = builder.start();
        createTopicsAndAcls(cluster.clientProperties());
        return cluster;
    }

    private static void createTopicsAndAcls(Properties administrator) throws Exception {
        List<NewTopic> topics = new ArrayList<>();
        List<AclBinding> acls = new ArrayList<>();
        PRINCIPALS.forEach((topic, principal) -> {
            topics.add(new NewTopic(topic, 1, (short) 1));
            acls.add(new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                    new AccessControlEntry(principal, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW)));
        });
        try (Admin admin = Admin.create(administrator)) {
            admin.createTopics(topics).all().get();
            admin.createAcls(acls).all().get();
            Awaitility.await("the broker has the topics and the ACLs")
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> admin.listTopics().names().get().containsAll(PRINCIPALS.keySet())
                            && admin.describeAcls(AclBindingFilter.ANY)
                                    .values()
                                    .get()
                                    .containsAll(acls));
        }
    }

    private Map<String, String> realConfigs() {
        String controller = "127.0.0.1:" + realPorts.get(Port.values().length);
        String listeners = ofEachPort(port -> port + "://" + realAddress(port));

        Map<String, String> configs = new TreeMap<>(AUTHORIZER);
        configs.put("listeners", listeners + ",CONTROLLER://" + controller);
        configs.put("advertised.listeners", listeners);
        configs.put("controller.quorum.voters", "1@" + controller);
        configs.put(
                "listener.security.protocol.map",
                ofEachPort(port -> port + ":" + port.protocol) + ",CONTROLLER:PLAINTEXT");
        configs.put("sasl.enabled.mechanisms", "PLAIN");
        configs.put("ssl.keystore.password", PASSWORD);
        configs.put("ssl.truststore.password", TrustStoreFile.PASSWORD);
        configs.put("ssl.truststore.type", TrustStoreFile.TYPE);
        for (Port port : Port.values()) {
            port.configs.forEach((name, value) -> configs.put(port.config(name), value));
            configs.put(port.config("ssl.keystore.location"), newKeyStore(port));
            configs.put(port.config("ssl.truststore.location"), trustStore(port).path());
            configs.put(
                    port.config("plain.sasl.jaas.config"),
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_shop=\"secret\";");
        }
        return configs;
    }

    private static String ofEachPort(Function<Port, String> text) {
        return Stream.of(Port.values()).map(text).collect(Collectors.joining(","));
    }

    private String newKeyStore(Port port) {
        CertificateAuthority issuer = port == Port.UNKNOWN_ISSUER ? CertificateAuthority.unknown() : realAuthority;
        String host = port == Port.OTHER_HOST ? Port.FOREIGN_HOST : CertificateAuthority.LOCAL_HOST;
        KeyStoreFile file = KeyStoreFile.write(issuer.issue(host, port == Port.EXPIRED), PASSWORD);
        keyStores.add(file);
        return file.path();
    }

    /** Operating systems assign higher ports to connections. So no connection gets a port before the real broker opens it. */
    private static List<Integer> freePorts(int count) throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int port = ThreadLocalRandom.current().nextInt(10_000, 30_000); ports.size() < count; port++) {
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                ports.add(free.getLocalPort());
            } catch (BindException taken) {
                // The loop tries the next port.
            }
        }
        return ports;
    }

    Cluster ours(Port port) {
        return ours.get(port);
    }

    /** {@return what the clients of one of our clusters trust; that of another cluster if the port has no TLS} */
    TrustedCertificate trustStore(Port port) {
        return ours(port.protocol.name().endsWith("SSL") ? port : Port.TLS)
                .trustedCertificate()
                .orElseThrow();
    }

    String realTrustStore() {
        return realTrust.certificate().path();
    }

    CertificateFaults certificate(Port port) {
        return ours(port).faults().certificate(ours(port).broker(1));
    }

    String realAddress(Port port) {
        return "127.0.0.1:" + realPorts.get(List.of(Port.values()).indexOf(port));
    }

    private Properties realAdministrator() {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", realAddress(Port.PLAINTEXT));
        return properties;
    }

    /** Tells the broker at this address to load another key store for the listener {@link Port#RENEWED}, as operators of Kafka do. */
    void loadNewKeyStore(String address) throws Exception {
        ConfigEntry location = new ConfigEntry(Port.RENEWED.config("ssl.keystore.location"), newKeyStore(Port.RENEWED));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, "1"),
                            List.of(new AlterConfigOp(location, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    @Override
    public void close() {
        real.close();
        ours.values().forEach(Cluster::close);
        keyStores.forEach(KeyStoreFile::close);
        realTrust.close();
    }
}
