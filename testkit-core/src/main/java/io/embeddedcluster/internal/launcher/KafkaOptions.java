package io.embeddedcluster.internal.launcher;

import io.embeddedcluster.ClientCertificate;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.internal.launcher.command.ClusterCommands;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options that describe a cluster of brokers and quorum nodes. */
@Command(name = "kafka", description = "Kafka brokers and ZooKeeper servers.")
public final class KafkaOptions implements LaunchedSystem {

    @Option(
            names = "--engine",
            paramLabel = "<name>",
            description = "Decides which servers run; embedded by default, for the servers of the testkit.")
    private @Nullable String engine;

    @Option(
            names = "--brokers",
            paramLabel = "<n>",
            defaultValue = "1",
            description = "Number of brokers, 1 by default.")
    private int brokers;

    @Option(
            names = "--first-broker-id",
            paramLabel = "<n>",
            defaultValue = "1",
            description = "Node id of the first broker, 1 by default. The other ids follow.")
    private int firstBrokerId;

    @Option(names = "--quorum", paramLabel = "<n>", description = "Number of quorum nodes, 1 by default.")
    private @Nullable Integer quorum;

    @Option(
            names = "--observers",
            paramLabel = "<n>",
            defaultValue = "0",
            description = "Number of additional quorum nodes without a vote, 0 by default.")
    private int observers;

    @Option(
            names = "--zones",
            paramLabel = "<n>",
            defaultValue = "0",
            description = "Spreads brokers and quorum nodes over this many racks, named a, b, c and so on.")
    private int zones;

    @Option(
            names = "--quorum-connect-string",
            paramLabel = "<host:port,...>",
            description =
                    "Addresses of running ZooKeeper servers for the brokers. The cluster then starts no quorum nodes.")
    private @Nullable String quorumConnectString;

    @Option(
            names = "--topic",
            paramLabel = "<name[:partitions:rf[:key=value...]]>",
            converter = TopicOption.class,
            description =
                    "A topic that exists from the start; repeatable. A name alone has one partition with up to three replicas.")
    private List<TopicOption.Wish> topics = new ArrayList<>();

    @Option(
            names = "--broker-config",
            paramLabel = "<key=value>",
            converter = ConfigOption.Converter.class,
            description = "A config of all brokers, or of one broker, as in broker-2.broker.rack=b; repeatable.")
    private List<ConfigOption> brokerConfig = new ArrayList<>();

    @Option(
            names = "--quorum-config",
            paramLabel = "<key=value>",
            converter = ConfigOption.Converter.class,
            description = "A config of all quorum nodes; repeatable.")
    private List<ConfigOption> quorumConfig = new ArrayList<>();

    @Option(
            names = "--kafka-version",
            paramLabel = "<release>",
            defaultValue = "",
            description = "The brokers look like this release, as in 3.9. By default, they look like the newest one.")
    private String kafkaVersion = "";

    @Option(
            names = "--security",
            paramLabel = "<protocol>",
            defaultValue = "plaintext",
            description = "How clients connect to brokers: plaintext, ssl, sasl_plaintext or sasl_ssl;"
                    + " repeatable, for several listeners.")
    private List<SecurityProtocol> security = new ArrayList<>();

    @Option(
            names = "--user",
            paramLabel = "<name:password>",
            description = "A user as which clients can log in; repeatable.")
    private List<String> users = new ArrayList<>();

    @Option(
            names = "--acl",
            paramLabel = "<user:acl>",
            description =
                    "A right of a user, as in \"shop:read topic orders\"; repeatable. With it, brokers check all rights.")
    private List<String> acls = new ArrayList<>();

    @Option(
            names = "--broker-port-base",
            paramLabel = "<port>",
            defaultValue = "0",
            description = "The broker with the id n listens on port + n, and each further listener 100 ports higher."
                    + " The ports are random by default.")
    private int brokerPortBase;

    @Option(
            names = "--quorum-port-base",
            paramLabel = "<port>",
            defaultValue = "0",
            description = "The quorum node with the id n listens on port + n. The ports are random by default.")
    private int quorumPortBase;

    @Option(names = "--schema-registry", description = "Starts a schema registry. Only the program testkit-all has it.")
    private boolean hasSchemaRegistry;

    @Option(
            names = "--schema-registry-config",
            paramLabel = "<key=value>",
            converter = ConfigOption.Converter.class,
            description = "A config of the schema registry, as in port=8081; repeatable.")
    private List<ConfigOption> schemaRegistryConfig = new ArrayList<>();

    @Override
    public Launched start(long seed, boolean hasHistory) {
        Cluster cluster = builder().seed(seed).history(hasHistory).start();
        return new Launched(cluster, described(cluster), ClusterCommands.of(cluster));
    }

    private List<String> described(Cluster cluster) {
        List<String> lines = addresses(cluster);
        // Reference programs#printed-keys: `zone.a=broker-1,quorum-1` and so on | the nodes of each [availability
        // zone](../kafka.md#zones), if you pass `--zones`
        for (Zone zone : cluster.zones()) {
            lines.add("zone." + key(zone.rack()) + "="
                    + String.join(
                            ",", zone.nodes().stream().map(ClusterNode::name).toList()));
        }
        if (hasSchemaRegistry) {
            lines.add("schema.registry.url=" + cluster.schemaRegistry().url());
        }
        // Reference programs#printed-keys: `listener.plaintext` and so on | the addresses of each listener, if you pass
        // `--security` several times
        if (security.size() > 1) {
            for (SecurityProtocol protocol : security) {
                lines.add("listener." + protocol.name().toLowerCase(Locale.ROOT) + "="
                        + cluster.listener(protocol).bootstrapServers());
            }
        }
        if (security.contains(SecurityProtocol.SSL) || security.contains(SecurityProtocol.SASL_SSL)) {
            // Reference programs#printed-keys: `broker.tls.ca`, `quorum.tls.ca` | the path of the PEM certificate that
            // clients must trust: `broker` for Kafka, and `quorum` for ZooKeeper
            lines.add("broker.tls.ca="
                    + path(cluster.trustedCertificate().orElseThrow().pemPath()));
            if (security.stream()
                    .anyMatch(each -> cluster.listener(each).clientProperties().containsKey("ssl.keystore.location"))) {
                lines.addAll(certificates(cluster));
            }
        }
        boolean hasUsers =
                security.contains(SecurityProtocol.SASL_PLAINTEXT) || security.contains(SecurityProtocol.SASL_SSL);
        if (hasUsers && cluster.users().hasTokens()) {
            // Reference programs#printed-keys: `oauth.token.url` | the URL at which clients fetch OAuth tokens. The
            // Kafka tool kcat can fetch tokens only if it was built with this feature. The output of `kcat -V` then
            // lists `oidc`
            lines.add("oauth.token.url=" + cluster.users().tokens().url());
        }
        return lines;
    }

    // Reference programs#printed-keys: `user.shop.tls.certificate`, `user.shop.tls.key` | the paths of the PEM files
    // with which the user `shop` logs in
    private static List<String> certificates(Cluster cluster) {
        List<String> lines = new ArrayList<>();
        for (String user : cluster.users().names()) {
            ClientCertificate certificate = cluster.users().certificate(user);
            String prefix = "user." + key(user) + ".tls.";
            lines.add(prefix + "certificate=" + path(certificate.pemPath()));
            lines.add(prefix + "key=" + path(certificate.keyPemPath()));
        }
        return lines;
    }

    /** A name such as CN=shop,O=Example must not end the key. */
    private static String key(String name) {
        return name.replaceAll("[=:\\s\\\\]", "_");
    }

    /** Returns the lines that describe the cluster. There are no lines about brokers or ZooKeeper servers if the cluster has none. */
    static List<String> addresses(Cluster cluster) {
        boolean hasBrokers = !cluster.brokers().isEmpty();
        List<String> lines = new ArrayList<>();
        if (hasBrokers) {
            lines.add("bootstrap.servers=" + cluster.bootstrapServers());
        }
        if (cluster.supports(EngineCapability.ZOOKEEPER)) {
            lines.add("quorum.connect=" + cluster.quorumConnectString());
        }

        if (hasBrokers && cluster.supports(EngineCapability.METADATA)) {
            lines.add("cluster.id=" + cluster.clusterId());
        }
        if (!cluster.zooKeeperProperties().isEmpty()) {
            lines.add("quorum.tls.ca="
                    + path(cluster.trustedCertificate().orElseThrow().pemPath()));
        }

        return lines;
    }

    /** Windows accepts slashes too, and readers of properties files drop its backslashes. */
    private static String path(String file) {
        return file.replace(File.separatorChar, '/');
    }

    private ClusterBuilder builder() {
        ClusterBuilder builder = Cluster.builder()
                .brokers(brokers)
                .firstBrokerId(firstBrokerId)
                .observers(observers)
                .zones(zones)
                .kafkaVersion(kafkaVersion)
                .security(security.get(0))
                .extraListeners(security.subList(1, security.size()).toArray(new SecurityProtocol[0]))
                .schemaRegistry(hasSchemaRegistry)
                .brokerPortBase(brokerPortBase)
                .quorumPortBase(quorumPortBase);
        if (quorum != null) {
            builder.quorum(quorum);
        }
        if (quorumConnectString != null) {
            builder.quorumConnectString(quorumConnectString);
        }
        if (engine != null) {
            builder.engine(engine);
        }
        for (String user : users) {
            int colon = user.indexOf(':');
            if (colon < 0) {
                throw new IllegalArgumentException("--user: a value without a colon (expected: name:password)");
            }
            builder.user(user.substring(0, colon), user.substring(colon + 1));
        }
        for (String acl : acls) {
            int colon = acl.indexOf(':');
            if (colon < 0) {
                throw new IllegalArgumentException(
                        "--acl: " + acl + " (expected: user:acl, as in \"shop:read topic orders\")");
            }
            builder.acl(acl.substring(0, colon), acl.substring(colon + 1));
        }
        topics.forEach(topic -> builder.topic(topic.with(brokers)));
        ConfigOption.together("--broker-config", brokerConfig).forEach(builder::brokerConfig);
        ConfigOption.together("--quorum-config", quorumConfig).forEach(builder::quorumConfig);
        ConfigOption.together("--schema-registry-config", schemaRegistryConfig).forEach(builder::schemaRegistryConfig);
        return builder;
    }
}
