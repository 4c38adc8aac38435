package io.embeddedcluster.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.BrokerBugTest;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.ClockFaults;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.fault.Triggered;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.fault.kafka.KafkaRequestFaults;
import io.embeddedcluster.fault.kafka.NodeFaults;
import io.embeddedcluster.fault.kafka.Reaction;
import io.embeddedcluster.fault.kafka.SchemaRegistryRequestFaults;
import io.embeddedcluster.fault.kafka.ZooKeeperRequestFaults;
import io.embeddedcluster.internal.judge.consistency.QuorumFindingKind;
import io.embeddedcluster.internal.judge.delivery.FindingKind;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.ConfigDocumentation;
import io.embeddedcluster.internal.kafka.config.ConfigEntry;
import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.config.OtherBrokerConfigs;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsResponse;
import io.embeddedcluster.internal.zookeeper.config.QuorumConfig;
import io.embeddedcluster.internal.zookeeper.handler.Handlers;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.support.GeneratedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that some pages of {@code docs/reference} match the code: the answers of a broker, the definitions of configs, and the Javadoc. To write the
 * pages again, run this test with {@code -Dreference.rewrite}.
 */
class ReferenceTest {

    private static final Path FOLDER = Path.of("../docs/reference");

    private static final List<Class<?>> FAULTS = List.of(
            Faults.class,
            ClusterFaults.class,
            Clients.class,
            LinkFaults.class,
            Toxic.class,
            NodeFaults.class,
            RequestFaults.class,
            KafkaRequestFaults.class,
            ZooKeeperRequestFaults.class,
            SchemaRegistryRequestFaults.class,
            CrashPoints.class,
            DiskFaults.class,
            ClockFaults.class,
            Triggered.class,
            Reaction.class,
            FaultSchedule.class,
            FaultKind.class,
            ApplicationFault.class,
            Fault.class);

    /** The connection serves these operations itself, or they are a part of another operation. */
    private static final Set<OpCode> SERVED_WITHOUT_HANDLER = EnumSet.of(
            OpCode.CREATE_SESSION, OpCode.CLOSE_SESSION, OpCode.AUTH, OpCode.SASL, OpCode.SYNC, OpCode.CHECK);

    @Test
    void theCatalogueOfKafkaMatchesTheCode() throws IOException {
        GeneratedFiles.assertMatches(FOLDER.resolve("kafka-catalogue.md"), page());
    }

    @Test
    void theFaultsMatchTheCode() throws IOException {
        GeneratedFiles.assertMatches(FOLDER.resolve("faults.md"), """
                # Methods that inject faults

                `cluster.faults()` returns a `Faults`, which also has the methods of `ClusterFaults`.
                Each section of this page lists the methods of one type. Some methods return the type of another section: for example, `faults().disk(node)` returns a `DiskFaults`.
                [Faults](../faults.md) has examples.

                """ + faults());
    }

    @Test
    void theLimitsMatchTheCode() throws IOException {
        GeneratedFiles.assertMatches(FOLDER.resolve("limits.md"), LimitsPage.text());
    }

    @Test
    void theJavadocNamesTheAnomaliesThatAreReported() throws IOException {
        Set<String> reported = new TreeSet<>();
        for (Path sources : List.of(Path.of("src/main/java"), Path.of("../testkit-redis/src/main/java"))) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Pattern.compile("new Anomaly\\(\\s*\"([^\"]+)\"")
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(anomaly -> reported.add(anomaly.group(1)));
                }
            }
        }
        assertThat(anomalies()).extracting(anomaly -> anomaly.group(1)).hasSameElementsAs(reported);
    }

    private static String page() throws IOException {
        return """
                # Kafka and ZooKeeper: requests, configs and anomalies

                ## Kafka's API

                The testkit's brokers serve these requests of Kafka's protocol, in the listed versions.

                %s
                ## ZooKeeper's operations

                The testkit's ZooKeeper servers serve these requests. The number is the operation code in ZooKeeper's protocol.

                %s
                ## Configs of topics

                Set these configs with `@Topic(config = …)`, with `topicDefaults` in `@EmbeddedCluster`, or with Kafka's `Admin`.
                In the table, "here" means in the testkit. Its brokers have no remote (tiered) storage, so they refuse `remote.storage.enable=true`.

                %s
                ## Configs of groups

                Set these configs for a single consumer group, share group or streams group with `Admin.incrementalAlterConfigs`.
                The defaults come from the configs of the brokers.

                %s
                ## Configs of brokers

                Set these configs with `brokerConfig` in `@EmbeddedCluster`.
                The table shows the defaults of the testkit, and "here" means in the testkit.
                If a row begins with "The default of", the broker config applies to each topic or group that does not set the named config itself.
                Kafka's configs that are not in the table [have no effect, or are refused](#other-configs-of-brokers).
                A test can read the configs of the [listeners](../../testkit-core/src/main/java/io/embeddedcluster/BrokerListener.java), but cannot set them.

                %s
                ### Other configs of brokers

                The testkit knows all broker configs of Kafka 3.9 and 4.4, so you can paste your `server.properties`. The table lists the configs that our brokers ignore or refuse.
                If you set refused configs, the cluster does not start, and one error message names all of them.
                After a refused config, "(except …)" gives the values that are still accepted, as a regular expression. Our brokers behave as these values say anyway.
                An "attribute", such as `security`, is an attribute of `@EmbeddedCluster`.
                A config with the prefix `listener.name.` is refused too. A name that Kafka does not have is refused as a typo.

                %s
                ## Configs of quorum nodes

                Quorum nodes are the testkit's ZooKeeper servers. Set their configs with `quorumConfig` in `@EmbeddedCluster`.
                The testkit refuses any config that is not in the table.

                %s
                ## Anomalies

                An anomaly is a broken guarantee. If `cluster.check()` or a check of [background traffic](../checks.md#traffic) finds an anomaly, it fails, and its message names the anomaly.
                Background traffic is the numbered records that `cluster.traffic(topic)` sends and reads. The rows about Redis apply to `check()` of a Redis cluster.

                %s
                ## Findings of a history

                A [history](../checks.md#histories) records the requests of clients, and a finding is a problem that the testkit sees in these requests. The table lists the findings for Kafka and then for ZooKeeper, the most serious first.
                A finding fails `cluster.check()`, except in the situations in which its row says that Kafka or ZooKeeper allows it.
                The findings that end in `-effect` come from [a separate check](../checks.md#effects), which compares the work of your application, such as shipped orders, with the records of a topic.

                %s
                ## Planted bugs

                A test can [plant these bugs](../checks.md#prove-that-your-test-can-fail) in the brokers, to prove that it would notice a broken guarantee.

                %s""".formatted(
                        kafkaApi(),
                        zooKeeperOperations(),
                        configs(TopicConfig.of(Map.of(), BrokerConfig.DEFAULTS).entries(BrokerConfig.DEFAULTS)),
                        configs(GroupConfig.entries(Collections.emptySortedMap(), BrokerConfig.DEFAULTS)),
                        configs(BrokerConfig.DEFAULTS.entries()),
                        otherBrokerConfigs(),
                        quorumConfigs(),
                        anomalyTable(),
                        findings(),
                        bugs());
    }

    private static Table kafkaApi() throws IOException {
        Map<String, String> purposes = SourceDocumentation.of(ApiKey.class).members();
        Table table = new Table("API key", "Number", "Versions", "What it does");
        try (Cluster cluster = Cluster.builder().start()) {
            RawRequest.send(
                            cluster.broker(1).address(),
                            ApiKey.API_VERSIONS,
                            0,
                            new ApiVersionsRequest(),
                            ApiVersionsResponse.TYPE)
                    .apiKeys()
                    .stream()
                    .sorted(Comparator.comparingInt(ApiVersionsResponse.ApiVersion::apiKey))
                    .forEach(range -> {
                        String name = ApiKey.forId(range.apiKey()).orElseThrow().name();
                        table.row(
                                code(name),
                                "" + range.apiKey(),
                                range.minVersion() + " to " + range.maxVersion(),
                                purposes.get(name));
                    });
        }
        return table;
    }

    private static Table zooKeeperOperations() throws IOException {
        Table table = new Table("Operation", "Number", "What it does");
        Map<String, String> purposes = SourceDocumentation.of(OpCode.class).members();
        Handlers handlers = new Handlers(QuorumConfig.DEFAULTS.operationRules());
        Stream.of(OpCode.values())
                .filter(op -> handlers.isRead(op) || handlers.isWrite(op) || SERVED_WITHOUT_HANDLER.contains(op))
                .forEach(op -> table.row(code(op.name()), "" + op.code(), purposes.get(op.name())));
        return table;
    }

    private static Table configs(List<ConfigEntry> configs) {
        Table table = new Table("Config", "Default", "Purpose");
        configs.forEach(
                config -> table.row(code(config.name()), code(config.value()), ConfigDocumentation.of(config.name())));
        return table;
    }

    private static Table otherBrokerConfigs() {
        Map<String, StringJoiner> byRule = new TreeMap<>();
        for (OtherBrokerConfigs.Entry entry : OtherBrokerConfigs.all()) {
            String rule = "The config has no effect";
            String shown = code(entry.name());
            if (entry instanceof OtherBrokerConfigs.Unsupported refused) {
                rule = "The config is refused";
                shown += refused.harmless()
                        .map(values -> " (except " + code(values.pattern().replace("|", "\\|")) + ")")
                        .orElse("");
            }
            byRule.computeIfAbsent(rule + ", because " + entry.reason() + ".", _ -> new StringJoiner(", "))
                    .add(shown);
        }
        Table table = new Table("What happens if you set the config", "Configs");
        byRule.forEach((rule, names) -> table.row(rule, names.toString()));
        return table;
    }

    private static Table quorumConfigs() throws IOException {
        Properties purposes = new Properties();
        try (InputStream file = ReferenceTest.class.getResourceAsStream("quorum-configs.properties")) {
            purposes.load(file);
        }
        Map<String, String> defaults = new TreeMap<>(Map.of("authProvider.N", "", "superUser", "", "user_NAME", ""));
        QuorumConfig.definitions().forEach((name, definition) -> defaults.put(name, definition.defaultText()));
        assertThat(purposes.stringPropertyNames()).containsExactlyInAnyOrderElementsOf(defaults.keySet());
        Table table = new Table("Config", "Default", "Purpose");
        defaults.forEach((name, value) -> table.row(code(name), code(value), purposes.getProperty(name)));
        return table;
    }

    private static Table anomalyTable() throws IOException {
        Table table = new Table("Anomaly", "Meaning");
        anomalies()
                .forEach(anomaly -> table.row(code(anomaly.group(1)), SourceDocumentation.sentence(anomaly.group(2))));
        return table;
    }

    private static Table findings() throws IOException {
        Table table = new Table("Finding", "Meaning");
        for (Class<? extends Enum<?>> kinds : List.of(FindingKind.class, QuorumFindingKind.class)) {
            Map<String, String> meanings = SourceDocumentation.of(kinds).membersInFull();
            for (Enum<?> kind : kinds.getEnumConstants()) {
                table.row(code(kind.toString()), Objects.requireNonNull(meanings.get(kind.name())));
            }
        }
        return table;
    }

    private static Table bugs() throws IOException {
        Table table = new Table(
                "Bug",
                "What the brokers do wrong, and when this does harm",
                "The problem that `cluster.check()` then reports",
                "Does the check need `history = true`, which records the requests of clients?");
        Map<String, String> meanings = SourceDocumentation.of(BrokerBug.class).membersInFull();
        for (BrokerBug bug : BrokerBug.values()) {
            table.row(
                    code(bug.name()),
                    Objects.requireNonNull(meanings.get(bug.name())),
                    code(bug.anomaly()),
                    BrokerBugTest.needsHistory(bug) ? "yes" : "no");
        }
        return table;
    }

    /** {@return the name and the meaning of each anomaly, from the Javadoc} */
    private static List<MatchResult> anomalies() throws IOException {
        return Pattern.compile("\\{@code ([a-z-]+)} \\(([^)]+)\\)")
                .matcher(SourceDocumentation.of(Anomaly.class).text())
                .results()
                .toList();
    }

    private static String faults() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Class<?> type : FAULTS) {
            SourceDocumentation documentation = SourceDocumentation.of(type);
            Table table = new Table(type.isEnum() ? "Constant" : "Member", "What it does");
            documentation.members().forEach((name, sentence) -> table.row(code(name), sentence));
            text.append("## ").append(type.getSimpleName()).append("\n\n");
            text.append(documentation.summary()).append("\n\n").append(table).append('\n');
        }
        return text.toString().stripTrailing() + "\n";
    }

    private static String code(String text) {
        return text == null || text.isEmpty() ? "" : "`" + text + "`";
    }
}
