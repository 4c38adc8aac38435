package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.internal.bridge.AddedDurability;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The configs of a Kafka broker, as a container or {@code @EmbeddedKafka} gives them.
 *
 * @param configs by their names in {@code server.properties}
 */
public record KafkaSetup(Map<String, String> configs) {
    /** These configs place a broker in its machine and its quorum. The testkit has its own ports, disks and quorum. */
    private static final Pattern OF_PLACE = Pattern.compile(
            "(advertised\\.)?(listeners|port|host\\.name)|listener\\.security\\.protocol\\.map|inter\\.broker\\.listener\\.name|controller\\.(listener\\.names|quorum\\..*)"
                    + "|(node|broker|cluster)\\.id|process\\.roles|log\\.dirs?|zookeeper\\.connect");

    private static final List<String> OF_REPLICATION = List.of(
            "default.replication.factor",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "share.coordinator.state.topic.replication.factor");

    /** With such a {@code name=value}, our brokers can refuse what some release of Kafka takes: plugins, many partitions, short logins and tiny segments. */
    private static final Pattern NARROWER = Pattern.compile(
            "(.*\\.class(\\.name)?|sasl\\.enabled\\.mechanisms)=.*|(.*\\.num\\.partitions|connections\\.max\\.reauth\\.ms|.*segment\\.bytes|group\\.(share|streams)\\..*)=[1-9]\\d*");

    private static final int MOST_REPLICAS = 3;

    /** Leaves out the configs that the user ignores. */
    public KafkaSetup {
        configs = configs.entrySet().stream()
                .filter(config -> !Settings.ignores(config.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** {@return the protocol of a listener} */
    public SecurityProtocol protocol(String listener) {
        Matcher mapped = Pattern.compile("(^|,)\\s*" + Pattern.quote(listener) + ":(\\w+)")
                .matcher(configs.getOrDefault("listener.security.protocol.map", ""));
        String protocol = mapped.find() ? mapped.group(2) : listener;
        return protocol.matches("SSL|SASL_.*") ? SecurityProtocol.valueOf(protocol) : SecurityProtocol.PLAINTEXT;
    }

    /** {@return the protocols of the listeners for clients and brokers} */
    public List<SecurityProtocol> protocols() {
        return ports().keySet().stream().map(this::protocol).distinct().toList();
    }

    /** {@return the names of the configs that our brokers lack, and that no client can notice} */
    public List<String> passiveNames() {
        return configs.keySet().stream().filter(this::isPassive).sorted().toList();
    }

    private boolean isPassive(String name) {
        return !OF_PLACE.matcher(name).matches() && PassiveKafkaConfigs.have(name, configs.getOrDefault(name, ""));
    }

    /** {@return the configs that the brokers must obey} */
    public Map<String, String> activeConfigs() {
        Map<String, String> active = new TreeMap<>(configs);
        active.keySet().removeIf(name -> OF_PLACE.matcher(name).matches() || isPassive(name));
        return active;
    }

    /** Our brokers have Kafka's types and ranges, except for the configs in {@link #NARROWER}. */
    private static void requireAllowed(String name, String value) {
        PassiveKafkaConfigs.expectedRelease(name).ifPresent(expected -> {
            throw new RefusedPartException(name + ": " + value + " (expected: " + expected + ")", List.of(name));
        });
        BrokerConfig.definition(name).ifPresent(definition -> {
            try {
                Object unusedValue = definition.parse(value);
            } catch (InvalidConfigException e) {
                String message = e.getMessage() + " (allowed: " + definition.allowed() + ")";
                throw NARROWER.matcher(name + "=" + value).matches()
                        ? new RefusedPartException(message, List.of(name))
                        : new WrongInputException(message, e);
            }
        });
    }

    /** Refuses all unknown configs at once, so that one setting lets the test go on. */
    private void requireKnown() {
        Map<String, String> unknown = activeConfigs();
        unknown.keySet()
                .removeIf(name -> BrokerConfig.definition(name).isPresent()
                        || name.equals(BrokerConfigs.KRAFT_SESSION_TIMEOUT)
                        || name.startsWith("broker-"));
        try {
            BrokerConfig unusedDefaults = BrokerConfig.of(unknown);
        } catch (IllegalArgumentException first) {
            throw new RefusedPartException(String.valueOf(first.getMessage()), unknown.keySet());
        }
    }

    /** {@return the address of each listener in a text such as {@code PLAINTEXT://:9092,BROKER://:9093}, by its name} */
    public static Map<String, String> listeners(String text) {
        Map<String, String> addresses = new LinkedHashMap<>();
        Pattern.compile("([\\w-]+)://([^,\\s]*:\\d+)")
                .matcher(text)
                .results()
                .forEach(listener -> addresses.put(listener.group(1), listener.group(2)));
        return addresses;
    }

    /** {@return the port of each listener for clients and brokers, by its name} */
    public Map<String, Integer> ports() {
        List<String> ofControllers = List.of(
                configs.getOrDefault("controller.listener.names", "CONTROLLER").split(",", -1));
        Map<String, Integer> ports = new LinkedHashMap<>();
        listeners(configs.getOrDefault("listeners", ""))
                .forEach((name, address) -> ports.put(name, HostPort.portOf(address)));
        ports.keySet().removeAll(ofControllers);
        return ports;
    }

    /**
     * Returns a builder with the configs.
     *
     * @param givenCount the number of brokers for which the configs were written
     */
    public ClusterBuilder builder(int givenCount, int brokerCount) {
        ClusterBuilder builder = Cluster.builder().brokers(brokerCount).seed(Settings.seed());
        activeConfigs().forEach(KafkaSetup::requireAllowed);
        requireKnown();
        activeConfigs().forEach(builder::brokerConfig);
        if (brokerCount != givenCount) {
            OF_REPLICATION.forEach(
                    name -> builder.brokerConfig(name, Integer.toString(Math.min(MOST_REPLICAS, brokerCount))));
        }
        if (syncsEachRecord(givenCount, brokerCount)) {
            builder.brokerConfig("log.flush.interval.messages", "1");
        }
        return builder;
    }

    // Reference drop-in#kafka: a single broker in an [exploration](../explore.md) | The exploration starts three
    // brokers in its place, so that it can try a failover. By default, they keep three replicas. A test for one broker
    // must use `min.insync.replicas=1`, with which a crash can lose records. To avoid blaming your application for
    // this, the brokers sync each record to disk
    /**
     * A single broker forces {@code min.insync.replicas=1} on a test. With further brokers, an exploration would blame the application for this value.
     * If the test has chosen several brokers itself, it has also chosen their durability.
     */
    private static boolean syncsEachRecord(int givenCount, int brokerCount) {
        return brokerCount != givenCount && Bridge.undeclaredRun().isPresent();
    }

    /** Notes for the summary of an exploration what {@link #builder} has changed in a cluster. */
    public static void noteChanges(Cluster cluster, int givenCount, int brokerCount) {
        if (syncsEachRecord(givenCount, brokerCount)) {
            Bridge.lasting()
                    .noteDurability(
                            cluster,
                            new AddedDurability(
                                    brokerCount
                                            + " brokers stand for the one broker of the test, and sync each record. So the exploration does not test min.insync.replicas. To test it, give the test several brokers.",
                                    Set.of()));
        }
    }
}
