package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigReader;
import io.embeddedcluster.internal.config.ConfigValues;
import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.config.Limit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The configs of one broker at one moment: the configs that are set, and defaults for all others. {@link DynamicBrokerConfig} has the
 * current ones.
 *
 * <p>Names, types and ranges are Apache Kafka's. So are the defaults, except for {@code sasl.enabled.mechanisms} (GSSAPI in Kafka) and 15
 * configs that decide how fast a cluster notices and repairs something:
 * <ul>
 *   <li>{@code add.partitions.to.txn.retry.backoff.ms} (20 in Kafka)
 *   <li>{@code group.consumer.assignment.interval.ms} (1,000 in Kafka)
 *   <li>{@code group.consumer.heartbeat.interval.ms} (5,000 in Kafka)
 *   <li>{@code group.initial.rebalance.delay.ms} (3,000 in Kafka)
 *   <li>{@code group.share.assignment.interval.ms} (1,000 in Kafka)
 *   <li>{@code group.share.heartbeat.interval.ms} (5,000 in Kafka)
 *   <li>{@code group.streams.assignment.interval.ms} (1,000 in Kafka)
 *   <li>{@code group.streams.heartbeat.interval.ms} (5,000 in Kafka)
 *   <li>{@code group.streams.initial.rebalance.delay.ms} (3,000 in Kafka)
 *   <li>{@code leader.imbalance.check.interval.seconds} (300 in Kafka, which does not allow 0)
 *   <li>{@code replica.lag.time.max.ms} (30,000 in Kafka)
 *   <li>{@code transaction.abort.timed.out.transaction.cleanup.interval.ms} (10,000 in Kafka)
 *   <li>{@code transaction.remove.expired.transaction.cleanup.interval.ms} (3,600,000 in Kafka)
 *   <li>{@code unclean.leader.election.interval.ms} (300,000 in Kafka, which does not allow 0)
 *   <li>{@code zookeeper.session.timeout.ms} (18,000 in Kafka)
 * </ul>
 *
 * <p>A name that Kafka does not know is refused, because the author of a test wants to find the typing error. A real broker only logs it.
 * {@link OtherBrokerConfigs} has the names of Kafka that our brokers do not obey.
 */
public final class BrokerConfig implements ConfigReader {

    /**
     * The number of partitions that one request may create, as in Kafka. A request for more partitions gets {@code POLICY_VIOLATION}.
     */
    @Limit("Kafka")
    public static final int MAX_PARTITIONS_PER_REQUEST = 10_000;

    // Reference kafka#time: a silent broker loses its session | after 9 s (KRaft) or 18 s (ZooKeeper) | after some
    // hundred milliseconds, not counting pauses of the whole JVM, as at a breakpoint. If you use your own ZooKeeper
    // servers: after 6 s, including such pauses | `zookeeper.session.timeout.ms`, `broker.session.timeout.ms`
    /** The session timeout of a broker, in milliseconds. After this time without a sign of life, the ensemble declares the broker dead. */
    public static final String ZOOKEEPER_SESSION_TIMEOUT = "zookeeper.session.timeout.ms";

    // Reference kafka#security-and-quotas: `ssl.client.auth` also applies to a SASL_SSL listener. You need no prefix
    // `listener.name.sasl_ssl.` for this.
    /** Whether a broker asks its clients for TLS certificates. */
    public static final String CLIENT_AUTH = "ssl.client.auth";

    /** The rules that turn the name in a client's certificate into the name of a principal. */
    public static final String PRINCIPAL_RULES = "ssl.principal.mapping.rules";

    static final String GROUP_PROTOCOLS = "group.coordinator.rebalance.protocols";

    private static final String MIN_INSYNC_REPLICAS = "min.insync.replicas";

    /** The {@code replica.selector.class} that sends consumers to a replica in their own rack. */
    static final String RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    /** All defaults. */
    public static final BrokerConfig DEFAULTS = of(Map.of());

    /** The configs that are set, by their source. The first source that has a value counts. */
    private final SortedMap<ConfigSource, SortedMap<String, String>> set;

    private final ConfigValues values;
    private final KafkaRelease release;

    private BrokerConfig(SortedMap<ConfigSource, SortedMap<String, String>> set, KafkaRelease release) {
        this.set = set;
        this.release = release;
        SortedMap<String, String> all = new TreeMap<>();
        set.values().forEach(config -> config.forEach((name, text) -> all.putIfAbsent(name, text)));
        this.values = ConfigValues.of(
                "broker", areObeyed(all) ? BrokerConfigDefinitions.BY_NAME : OtherBrokerConfigs.withObeyed(), all);
    }

    private static boolean areObeyed(Map<String, String> configs) {
        return BrokerConfigDefinitions.BY_NAME.keySet().containsAll(configs.keySet());
    }

    /**
     * Returns these configs, with defaults for all others.
     *
     * @throws IllegalArgumentException if a name is unknown, a config is not supported, or a value is not allowed
     */
    public static BrokerConfig of(Map<String, String> explicit) {
        for (String name : BrokerConfigDefinitions.ONLY_DYNAMIC) {
            if (explicit.containsKey(name)) {
                throw new InvalidConfigException(
                        name + " is not supported in the file of a broker, because Kafka ignores it"
                                + " there (expected: a change through Admin.incrementalAlterConfigs)");
            }
        }
        SortedMap<String, String> kept =
                areObeyed(explicit) ? new TreeMap<>(explicit) : OtherBrokerConfigs.kept(explicit);
        return new BrokerConfig(new TreeMap<>(Map.of(ConfigSource.STATIC_BROKER, kept)), KafkaRelease.NEWEST)
                .with(new TreeMap<>(), new TreeMap<>());
    }

    /**
     * Returns these configs with the dynamic ones. As in Kafka, ignores a dynamic config that a broker would have refused, but that another
     * program has written to the ensemble.
     */
    BrokerConfig with(SortedMap<String, String> forAll, SortedMap<String, String> forThis) {
        SortedMap<ConfigSource, SortedMap<String, String>> next = new TreeMap<>(set);
        SortedMap<String, String> ofCluster = clusterDefaults();
        SortedMap<String, String> ofBroker = allowed(forThis);
        ofBroker.keySet().removeAll(ofCluster.keySet());
        ofCluster.putAll(allowed(forAll));
        next.put(ConfigSource.DYNAMIC_DEFAULT_BROKER, ofCluster);
        next.put(ConfigSource.DYNAMIC_BROKER, ofBroker);
        return new BrokerConfig(next, release);
    }

    /** {@return these configs for a broker of another release} */
    public BrokerConfig in(KafkaRelease other) {
        return other.equals(release) ? this : new BrokerConfig(set, other);
    }

    /**
     * Returns the configs with which this broker starts as another release.
     *
     * @throws IllegalArgumentException if the release cannot join the cluster of this broker, or lacks one of its configs
     */
    public BrokerConfig upgradedTo(String version) {
        KafkaRelease next = release.successor(version);
        BrokerConfig upgraded = of(next.inherit(staticConfigs(), release)).in(next);
        next.check(upgraded);
        return upgraded;
    }

    /** {@return these configs, after a change of the broker's file} */
    BrokerConfig withStatic(Map<String, String> changes) {
        Map<String, String> changed = staticConfigs();
        changed.putAll(changes);
        return of(changed).in(release);
    }

    private Map<String, String> staticConfigs() {
        return new TreeMap<>(set.getOrDefault(ConfigSource.STATIC_BROKER, new TreeMap<>()));
    }

    /** {@return whether a config has the same text here and there, as a set value or as the default} */
    boolean hasValueOf(BrokerConfig other, String name) {
        return text(name).equals(other.text(name));
    }

    private Optional<String> text(String name) {
        return synonyms(List.of(name)).stream().findFirst().map(ConfigEntry.Synonym::value);
    }

    /** {@return the release of Kafka that clients see} */
    public KafkaRelease release() {
        return release;
    }

    /**
     * Returns a new map of the configs that must have one value for all brokers. With eligible leader replicas, that is {@code
     * min.insync.replicas}. It keeps its value from the start until an administrator sets another value (KIP-966).
     */
    public SortedMap<String, String> clusterDefaults() {
        SortedMap<String, String> defaults = new TreeMap<>();
        if (isElrEnabled()) {
            synonyms(List.of(MIN_INSYNC_REPLICAS)).stream()
                    .filter(synonym -> synonym.source().compareTo(ConfigSource.STATIC_BROKER) >= 0)
                    .findFirst()
                    .ifPresent(atStart -> defaults.put(MIN_INSYNC_REPLICAS, atStart.value()));
        }
        return defaults;
    }

    private static SortedMap<String, String> allowed(SortedMap<String, String> config) {
        SortedMap<String, String> allowed = new TreeMap<>();
        config.forEach((name, text) -> {
            try {
                validateChange(new TreeMap<>(Map.of(name, text)));
                allowed.put(name, text);
            } catch (InvalidConfigException e) {
                // A request with this config is refused, so another program has written it.
            }
        });
        return allowed;
    }

    /**
     * Checks dynamic configs.
     *
     * @throws InvalidConfigException if a name is unknown, a config cannot be changed dynamically, or a value is not allowed
     */
    public static void validateChange(SortedMap<String, String> config) {
        List<String> fixed = config.keySet().stream()
                .filter(name -> BrokerConfigDefinitions.BY_NAME.containsKey(name) && !isChangeable(name))
                .toList();
        if (!fixed.isEmpty()) {
            throw new InvalidConfigException("Cannot update these configs dynamically: " + fixed);
        }
        config.forEach((name, text) -> {
            ConfigDefinition definition = BrokerConfigDefinitions.BY_NAME.get(name);
            if (definition == null) {
                throw new InvalidConfigException(
                        OtherBrokerConfigs.has(name)
                                ? "A change of " + name
                                        + " is not supported, because the brokers of the testkit do not use this config."
                                : "Unknown broker config name: " + name);
            }
            definition.parse(text);
        });
    }

    /** {@return whether a config can be changed while the broker runs: the defaults of topic configs can, and a few others} */
    private static boolean isChangeable(String name) {
        return BrokerConfigDefinitions.CHANGEABLE.contains(name)
                || BrokerConfigDefinitions.ONLY_DYNAMIC.contains(name)
                || BrokerSynonym.isDefaultOfTopics(name);
    }

    /** {@return the definition of a config} */
    public static Optional<ConfigDefinition> definition(String name) {
        return Optional.ofNullable(BrokerConfigDefinitions.BY_NAME.get(name));
    }

    /** {@return the configs that are set by any source, without defaults} */
    public SortedMap<String, String> explicit() {
        return values.explicit();
    }

    /** {@return the value that is set for this name, without the default} */
    Optional<String> explicit(String name) {
        return values.explicit(name);
    }

    /** {@return the source of the value for this name} */
    ConfigSource source(String name) {
        return synonyms(List.of(name)).stream()
                .map(ConfigEntry.Synonym::source)
                .findFirst()
                .orElse(ConfigSource.DEFAULT);
    }

    /** {@return the values that are set for any of these names; the value that applies is first, and Kafka's defaults are last} */
    List<ConfigEntry.Synonym> synonyms(List<String> names) {
        List<ConfigEntry.Synonym> synonyms = new ArrayList<>();
        set.forEach((source, config) -> names.stream()
                .filter(name -> config.containsKey(name))
                .forEach(name -> synonyms.add(new ConfigEntry.Synonym(name, config.getOrDefault(name, ""), source))));
        names.forEach(name -> definition(name)
                .map(ConfigDefinition::defaultText)
                .ifPresent(text -> synonyms.add(new ConfigEntry.Synonym(name, text, ConfigSource.DEFAULT))));
        return synonyms;
    }

    /**
     * {@return the values of one config and its synonyms; as in Kafka, begins with the first value that is set under the config's own name}
     */
    List<ConfigEntry.Synonym> synonymsOf(String name) {
        return synonyms(BrokerSynonym.ofBroker(name)).stream()
                .dropWhile(synonym -> !synonym.name().equals(name))
                .toList();
    }

    /** {@return all configs as administrators see them, sorted by name} A config without an effect appears only if it is set. */
    public List<ConfigEntry> entries() {
        SortedMap<String, ConfigDefinition> known =
                areObeyed(explicit()) ? BrokerConfigDefinitions.BY_NAME : OtherBrokerConfigs.withObeyed();
        return known.values().stream()
                .filter(definition ->
                        definition(definition.name()).isPresent() || explicit().containsKey(definition.name()))
                .filter(definition -> !BrokerConfigDefinitions.ONLY_DYNAMIC.contains(definition.name())
                        || explicit(definition.name()).isPresent())
                .map(definition -> entry(definition, synonymsOf(definition.name())))
                .toList();
    }

    /** {@return the dynamic configs that are set for all brokers} */
    public List<ConfigEntry> entriesForAllBrokers() {
        return set.getOrDefault(ConfigSource.DYNAMIC_DEFAULT_BROKER, new TreeMap<>()).keySet().stream()
                .flatMap(name -> definition(name).stream())
                .map(definition -> entry(
                        definition,
                        synonyms(List.of(definition.name())).stream()
                                .filter(synonym -> synonym.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER)
                                .toList()))
                .toList();
    }

    private static ConfigEntry entry(ConfigDefinition definition, List<ConfigEntry.Synonym> synonyms) {
        Optional<ConfigEntry.Synonym> first = synonyms.stream().findFirst();
        return new ConfigEntry(
                definition.name(),
                definition.type(),
                first.map(ConfigEntry.Synonym::value).orElse(null),
                first.map(ConfigEntry.Synonym::source).orElse(ConfigSource.DEFAULT),
                !isChangeable(definition.name()),
                synonyms);
    }

    /** {@return this broker's rack, or null} */
    public @Nullable String rack() {
        return explicit("broker.rack").orElse(null);
    }

    /** {@return whether consumers are sent to a replica in their own rack} */
    public boolean isClosestReplicaRead() {
        return explicit("replica.selector.class").isPresent();
    }

    // Reference kafka#what-older-releases-do-not-change: With `kafkaVersion` 3.7 to 3.9,
    // `group.coordinator.rebalance.protocols` can enable the group protocol `consumer`. Real brokers of these releases
    // allow it only with KRaft.
    /**
     * {@return whether the group coordinator serves a protocol of groups} Before 4.0, a broker serves only the protocols that the user has
     * listed.
     *
     * @param protocol {@code consumer} or {@code streams}
     */
    public boolean servesGroupsOf(String protocol) {
        return (release.isKraft()
                        ? release.groupVersion() > 0
                        : explicit(GROUP_PROTOCOLS).isPresent())
                && ((List<?>) value(GROUP_PROTOCOLS)).contains(protocol);
    }

    /** {@return whether the broker checks the rights of clients} */
    public boolean hasAuthorizer() {
        return !explicit(AuthorizerConfig.CLASS_NAME).orElse("").isEmpty();
    }

    /** {@return the number of partitions for a topic that is created without one} */
    public int numPartitions() {
        return intValue("num.partitions");
    }

    /** {@return the replication factor for a topic that is created without one} */
    public int defaultReplicationFactor() {
        return intValue("default.replication.factor");
    }

    /** {@return whether a Metadata request for an unknown topic creates it} */
    public boolean isAutoCreateTopicsEnabled() {
        return booleanValue("auto.create.topics.enable");
    }

    /** {@return whether topics can be deleted} */
    public boolean isDeleteTopicEnabled() {
        return booleanValue("delete.topic.enable");
    }

    /** {@return the time between two elections of preferred leaders; zero to elect them as soon as they are in sync} */
    public Duration leaderImbalanceCheckInterval() {
        return Duration.ofSeconds(longValue("leader.imbalance.check.interval.seconds"));
    }

    /** {@return the time between two checks for partitions that wait for an unclean election; zero to elect at once} */
    public Duration uncleanLeaderElectionInterval() {
        return Duration.ofMillis(longValue("unclean.leader.election.interval.ms"));
    }

    /** {@return whether preferred leaders are elected automatically} */
    public boolean isAutoLeaderRebalanceEnabled() {
        return booleanValue("auto.leader.rebalance.enable");
    }

    /** {@return whether replicas that have left a small ISR can still be elected; in Kafka a finalized feature (KIP-966)} */
    public boolean isElrEnabled() {
        return intValue("eligible.leader.replicas.version") > 0;
    }

    /** {@return whether a clean shutdown first moves the leaderships to other brokers} */
    public boolean isControlledShutdownEnabled() {
        return booleanValue("controlled.shutdown.enable");
    }

    /** {@return how long a follower may lag before the leader removes it from the ISR} */
    public Duration replicaLagTimeMax() {
        return Duration.ofMillis(longValue("replica.lag.time.max.ms"));
    }

    /** {@return the session timeout of a broker} */
    public Duration zookeeperSessionTimeout() {
        return Duration.ofMillis(intValue(ZOOKEEPER_SESSION_TIMEOUT));
    }

    @Override
    public Object value(String name) {
        return values.value(name);
    }
}
