package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

// Reference kafka#what-older-releases-do-not-change: Broker configs, error messages and the group coordinator are those
// of 4.4. A leader epoch does not rise when the ISR shrinks, although it did in Kafka before 3.6.
/**
 * A release of Kafka, as clients see it: the APIs that its brokers offer, the highest version of each API, the features, and the
 * rules that have changed since.
 *
 * <p>Threading: immutable.
 */
public final class KafkaRelease {

    /** The newest release. Its brokers offer everything that the handlers serve. */
    public static final KafkaRelease NEWEST = new KafkaRelease("4.4", "4.4", Map.of());

    private static final String OLDEST_METADATA_OF_KAFKA_4 = "3.3";

    private static final String FILE = "releases.properties";

    private static final String ELIGIBLE_LEADER_REPLICAS = "eligible.leader.replicas.version";
    private static final String TRANSACTIONS = "transaction.version";

    private static final String SHARE_GROUPS = "share.version";
    private static final String STREAMS_GROUPS = "streams.version";

    private static final String VERIFICATION = "transaction.partition.verification.enable";
    private static final Pattern WITH_PATCH = Pattern.compile("(\\d\\.\\d)\\.\\d{1,2}");

    private final String name;

    /** The release with which the cluster has begun. As in Kafka, an upgrade of the brokers keeps its metadata version and its features. */
    private final String first;

    /** Empty for the newest release. */
    private final Map<ApiKey, Short> highestVersions;

    private final SortedMap<String, ConfigDefinition> topicConfigs;

    private KafkaRelease(String name, String first, Map<ApiKey, Short> highestVersions) {
        this.name = name;
        this.first = first;
        this.highestVersions = highestVersions;
        this.topicConfigs = OlderTopicConfigs.of(name);
    }

    /** {@return the names of all releases, such as {@code 3.9}} */
    public static Set<String> names() {
        Set<String> names = new TreeSet<>(read().stringPropertyNames());
        names.add(NEWEST.name);
        return names;
    }

    /**
     * Returns a release.
     *
     * @param version as in {@code 3.9} or {@code 3.9.1}; empty for the newest release
     * @throws IllegalArgumentException if the testkit does not know the release
     */
    public static KafkaRelease named(String version) {
        Matcher patched = WITH_PATCH.matcher(version);
        String name = patched.matches() ? patched.group(1) : version;
        if (name.isEmpty() || name.equals(NEWEST.name)) {
            return NEWEST;
        }
        Properties releases = read();
        String apis = releases.getProperty(name);
        if (apis == null) {
            throw new IllegalArgumentException("kafkaVersion: " + version + " (expected: one of " + names() + ")");
        }
        Map<ApiKey, Short> highestVersions = new EnumMap<>(ApiKey.class);
        for (String api : apis.split(" ", -1)) {
            int colon = api.indexOf(':');
            ApiKey key = ApiKey.forId(Short.parseShort(api.substring(0, colon))).orElseThrow();
            highestVersions.put(key, Short.valueOf(api.substring(colon + 1)));
        }
        return new KafkaRelease(name, name, highestVersions);
    }

    /**
     * Returns another release, for a broker in the cluster of this release.
     *
     * @throws IllegalArgumentException if the testkit does not know the release, or if Kafka refuses such a broker in this cluster
     */
    KafkaRelease successor(String version) {
        if (version.isEmpty()) {
            throw new IllegalArgumentException("kafkaVersion: \"\" (expected: one of " + names() + ")");
        }
        KafkaRelease next = named(version);
        if (!next.isSince(first)) {
            throw new IllegalArgumentException("kafkaVersion: " + version + " (expected: " + first
                    + " or newer, because the cluster has begun with Kafka " + first
                    + ", and Kafka refuses a broker that is older than the metadata version of its cluster)");
        }
        if (next.isSince("4.0") && first.compareTo(OLDEST_METADATA_OF_KAFKA_4) < 0) {
            throw new IllegalArgumentException("kafkaVersion: " + version
                    + " (expected: at most 3.9, because the cluster has begun with Kafka " + first
                    + ", and Kafka 4 needs the metadata version " + OLDEST_METADATA_OF_KAFKA_4 + " or newer)");
        }
        return new KafkaRelease(next.name, first, next.highestVersions);
    }

    /** {@return the configs of a broker that ran as another release: its features stay, and its other defaults are those of this release} */
    Map<String, String> inherit(Map<String, String> configs, KafkaRelease former) {
        Map<String, String> inherited = new LinkedHashMap<>(configs);
        if (!former.isSince("3.6")) {
            inherited.remove(VERIFICATION);
        }
        return configure(inherited);
    }

    private static Properties read() {
        Properties releases = new Properties();
        try (InputStream file = Objects.requireNonNull(KafkaRelease.class.getResourceAsStream(FILE), FILE)) {
            releases.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return releases;
    }

    /** {@return the name, such as {@code 3.9}} */
    public String name() {
        return name;
    }

    /** {@return the highest version of an API that the release offers; -1 if it does not have the API} */
    public short highestVersion(ApiKey api) {
        return highestVersions.isEmpty()
                ? api.request().highestVersion()
                : highestVersions.getOrDefault(api, (short) -1);
    }

    /** {@return whether the brokers look like those of a KRaft cluster; older releases look like brokers with ZooKeeper} */
    public boolean isKraft() {
        return isSince("4.0");
    }

    /** {@return the highest level of the feature {@code metadata.version}, in a release with KRaft} */
    public int highestMetadataVersion() {
        return metadataVersionOf(name);
    }

    /** {@return the level of the feature {@code metadata.version} in the cluster, in a release with KRaft} */
    public int metadataVersion() {
        return metadataVersionOf(first);
    }

    private static int metadataVersionOf(String release) {
        return switch (release) {
            case "3.3" -> 7;
            case "3.4" -> 8;
            case "3.5" -> 11;
            case "3.6" -> 14;
            case "3.7" -> 19;
            case "3.8" -> 20;
            case "3.9" -> 21;
            case "4.0" -> 25;
            case "4.1" -> 27;
            case "4.2" -> 29;
            case "4.3" -> 30;
            case "4.4" -> 33;
            default -> throw new IllegalStateException("Kafka " + release + " has no metadata version");
        };
    }

    /** {@return the level of the feature {@code group.version}} The groups of KIP-848 need level 1, with which a cluster begins since 4.0. */
    public int groupVersion() {
        return first.compareTo("4.0") < 0 ? 0 : 1;
    }

    /** {@return whether the brokers tell clients the levels of features} */
    public boolean hasFeatures() {
        return isSince("4.0");
    }

    // Reference kafka#clients: librdkafka before 2.6.1 can use SCRAM only with `kafkaVersion = "3.9"` or an older
    // release.
    /**
     * {@return whether the brokers accept a SCRAM login in which the client repeats its own nonce} Clients based on librdkafka did so before
     * its version 2.6.1.
     */
    public boolean acceptsRepeatedNonces() {
        return !isSince("4.0");
    }

    /**
     * {@return whether {@code min.insync.replicas} counts at most all replicas, and the high watermark stands still while the ISR is smaller}
     */
    public boolean hasStrictMinIsr() {
        return isSince("3.7");
    }

    // Reference kafka#what-older-releases-do-not-change: With `kafkaVersion` 4.2 or 4.3, streams groups accept static
    // members, which Kafka does only from 4.4 on.
    /** {@return whether a standby task of a streams group becomes active, or the reverse, without being revoked first} */
    public boolean changesTaskRolesInPlace() {
        return isSince("4.4");
    }

    /** {@return whether a share group reads an added partition from offset 0; otherwise {@code share.auto.offset.reset} decides} */
    public boolean sharesAddedPartitionsFromZero() {
        return isSince("4.4");
    }

    /** {@return whether the host of an ACL can be a range of addresses; otherwise a range is a text that matches no client} */
    public boolean hasAclRanges() {
        return isSince("4.4");
    }

    /** {@return whether a stopped broker can get new replicas; with ZooKeeper, it is not registered} */
    public boolean placesReplicasOnStoppedBrokers() {
        return isSince("4.0");
    }

    /** {@return the highest level of the feature {@code share.version}} */
    public int highestShareVersion() {
        if (isSince("4.4")) {
            return 2;
        }
        return isSince("4.1") ? 1 : 0;
    }

    // Reference kafka#streams-groups: The brokers support this protocol, unless you set `kafkaVersion` to a release
    // before 4.2.
    /** {@return the highest level of the feature {@code streams.version}} */
    public int highestStreamsVersion() {
        return isSince("4.2") ? 1 : 0;
    }

    // Reference kafka#older-releases-of-kafka: any older release | The brokers offer only the APIs, features, topic
    // configs and configs of share and streams groups that the chosen release has. Up to 3.9, the APIs are those of a
    // broker with ZooKeeper
    // Reference kafka#older-releases-of-kafka: 4.3 or older | an ACL with a range of IP addresses matches no client
    // Reference kafka#older-releases-of-kafka: 4.2 or 4.3 | a member of a streams group must give up a task before the
    // task changes its role, as from standby to active
    // Reference kafka#older-releases-of-kafka: 4.3 or older | if you add a partition to a topic, a share group starts
    // reading it at `share.auto.offset.reset` instead of offset 0. So by default, the group skips the records that
    // reached this partition before its first fetch
    // Reference kafka#older-releases-of-kafka: 4.0 or older | there are no eligible leader replicas; `segment.bytes`
    // can be as low as 14
    // Reference kafka#older-releases-of-kafka: 3.9 or older | a new partition gets no replica on a stopped broker. By
    // default, a record's timestamp may lie any time in the future
    // Reference kafka#older-releases-of-kafka: 3.9 or older | a SCRAM client may repeat its own nonce. Transactions use
    // the old protocol (`transaction.version` 0)
    // Reference kafka#older-releases-of-kafka: 3.6 or older | `acks=all` fails if `min.insync.replicas` exceeds the
    // number of replicas. Consumers see new records even while the ISR is smaller than `min.insync.replicas`
    // Reference kafka#older-releases-of-kafka: 3.5 or older | a leader accepts transactional records without asking the
    // coordinator whether the partition was added to the transaction
    boolean isSince(String release) {
        return name.compareTo(release) >= 0;
    }

    /**
     * Returns the configs of the brokers with the defaults of this release.
     *
     * @param brokerConfig what the user has set
     */
    public Map<String, String> configure(Map<String, String> brokerConfig) {
        Map<String, String> configs = new LinkedHashMap<>(brokerConfig);
        if (!isSince("4.1")) {
            configs.putIfAbsent(ELIGIBLE_LEADER_REPLICAS, "0");
        }
        if (!hasFeatures()) {
            configs.putIfAbsent(TRANSACTIONS, "0");
        }
        if (!isSince("4.4")) {
            // In 4.1, share groups are a preview that an administrator must enable.
            configs.putIfAbsent(SHARE_GROUPS, isSince("4.2") ? "1" : "0");
        }
        if (highestStreamsVersion() == 0) {
            configs.putIfAbsent(STREAMS_GROUPS, "0");
        }
        if (!isSince("3.6")) {
            configs.putIfAbsent(VERIFICATION, "false");
        }
        return configs;
    }

    /**
     * Checks the configs of a broker.
     *
     * @throws IllegalArgumentException if the user wants a feature that the release does not have
     */
    public void check(BrokerConfig config) {
        for (String feature : List.of(ELIGIBLE_LEADER_REPLICAS, TRANSACTIONS)) {
            if (!hasFeatures()) {
                checkLevel(feature, 0, config);
            }
        }
        checkLevel(SHARE_GROUPS, highestShareVersion(), config);
        checkLevel(STREAMS_GROUPS, highestStreamsVersion(), config);
        if (!isSince("3.6") && config.booleanValue(VERIFICATION)) {
            throw missing(VERIFICATION);
        }
        if (config.explicit(BrokerConfig.GROUP_PROTOCOLS).isPresent()) {
            if (!isSince("3.7")) {
                throw missing(BrokerConfig.GROUP_PROTOCOLS);
            }
            if (!isSince("4.1") && config.servesGroupsOf("streams")) {
                throw new IllegalArgumentException(BrokerConfig.GROUP_PROTOCOLS
                        + ": streams (expected: other protocols, because Kafka " + name + " does not have this one)");
            }
        }
        for (String set : config.explicit().keySet()) {
            String ofTopics = BrokerSynonym.topicConfigOf(set);
            if (TopicConfigDefinitions.BY_NAME.containsKey(ofTopics)
                    && !topicConfigs().containsKey(ofTopics)) {
                throw missing(set);
            }
        }
    }

    private void checkLevel(String feature, int highest, BrokerConfig config) {
        if (config.intValue(feature) > highest) {
            throw new IllegalArgumentException(feature + ": " + config.intValue(feature) + " (expected: "
                    + (highest == 0 ? "0" : "at most " + highest) + ", because Kafka " + name + " does not have this "
                    + (highest == 0 ? "feature)" : "level)"));
        }
    }

    private IllegalArgumentException missing(String config) {
        return new IllegalArgumentException(
                "brokerConfig: " + config + " (expected: none, because Kafka " + name + " does not have this config)");
    }

    /** {@return the definitions of the topic configs, by name} */
    SortedMap<String, ConfigDefinition> topicConfigs() {
        return topicConfigs;
    }
}
