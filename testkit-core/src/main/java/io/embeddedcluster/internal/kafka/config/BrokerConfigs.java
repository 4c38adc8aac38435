package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ShownConfigs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The configs of all brokers. The user can set a config for all brokers, or for one broker with a prefix, as in {@code
 * broker-2.broker.rack}. The config with the prefix has priority.
 *
 * @param byId the configs of the present brokers; the key is the node id
 * @param ofAdded the configs of brokers that the test adds later
 */
public record BrokerConfigs(SortedMap<Integer, BrokerConfig> byId, BrokerConfig ofAdded) {

    /** The name of {@link BrokerConfig#ZOOKEEPER_SESSION_TIMEOUT} in a KRaft cluster. A test can use either name. */
    public static final String KRAFT_SESSION_TIMEOUT = "broker.session.timeout.ms";

    /** With this key among the configs, further brokers will join. So a topic of the coordinators may need more brokers than the cluster has. */
    public static final String WILL_GROW = "io.embeddedcluster.internal.will.grow";

    /** The node id of a quorum node in Kafka is its own id plus this number, because brokers and controllers may not share ids. */
    public static final int CONTROLLER_ID_BASE = 10_000;

    private static final Pattern OF_ONE = Pattern.compile("broker-([0-9]{1,3})\\.(.+)");

    // Reference kafka#logs-and-memory: With fewer than three brokers, internal topics such as `__consumer_offsets` get
    // one replica on each broker, unless you set their replication factor.
    /** The configs for the numbers of replicas of the coordinators' topics. */
    private static final List<String> OF_COORDINATORS = List.of(
            "offsets.topic.replication.factor",
            "share.coordinator.state.topic.replication.factor",
            "share.coordinator.state.topic.min.isr",
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr");

    /** The features, and the configs from which the testkit has made the settings of clients. */
    private static final List<String> OF_CLUSTER = List.of(
            AuthorizerConfig.CLASS_NAME,
            "eligible.leader.replicas.version",
            "sasl.enabled.mechanisms",
            "share.version",
            "streams.version",
            "transaction.version");

    public BrokerConfigs {
        byId = Collections.unmodifiableSortedMap(new TreeMap<>(byId));
    }

    /**
     * Reads the configs of the brokers with these ids.
     *
     * @throws IllegalArgumentException if a key or value is not allowed, or if a prefix names a broker that does not exist
     */
    public static BrokerConfigs of(List<Integer> ids, Map<String, String> asSet) {
        Map<String, String> config = withOneSessionTimeout(asSet);
        int mostBrokers = config.remove(WILL_GROW) == null ? ids.size() : Integer.MAX_VALUE;
        Map<String, String> ofAll = new TreeMap<>(config);
        ofAll.keySet().removeIf(key -> OF_ONE.matcher(key).matches());
        SortedMap<Integer, Map<String, String>> ofEach = new TreeMap<>();
        ids.forEach(id -> ofEach.put(id, new TreeMap<>(ofAll)));
        config.forEach((key, value) -> {
            Matcher ofOne = OF_ONE.matcher(key);
            if (ofOne.matches()) {
                Map<String, String> its = ofEach.get(Integer.valueOf(ofOne.group(1)));
                if (its == null) {
                    throw refusal(
                            key,
                            value,
                            "broker-" + ids.get(0) + " to broker-" + ids.get(ids.size() - 1)
                                    + " before a config's name");
                }
                // Reference kafka#refused-security-configs: `ssl.client.auth` or `ssl.principal.mapping.rules` that are
                // set for only one broker
                if (ofOne.group(2).startsWith("ssl.")) {
                    throw refusal(key, value, "the same value for all brokers");
                }
                its.put(ofOne.group(2), value);
            }
        });
        SortedMap<Integer, BrokerConfig> byId = new TreeMap<>();
        ofEach.forEach((id, its) -> byId.put(id, BrokerConfig.of(its)));
        byId.values().forEach(its -> requireEnough(mostBrokers, its));
        byId.values().forEach(BrokerConfigs::checkRights);
        return new BrokerConfigs(byId, BrokerConfig.of(ofAll));
    }

    /**
     * Returns the configs of a broker that starts in a running cluster.
     *
     * @param changes have priority over the former configs
     * @throws IllegalArgumentException if a key or value is not allowed, or if the changes concern the whole cluster
     */
    public static BrokerConfig changed(BrokerConfig former, Map<String, String> changes, int brokerCount) {
        changes.forEach((key, value) -> {
            if (key == null || value == null) {
                throw new IllegalArgumentException("brokerConfig: " + key + " is null (expected: a value)");
            }
        });
        BrokerConfig changed = former.withStatic(withOneSessionTimeout(changes));
        changes.forEach((key, value) -> {
            boolean isOfCluster = OF_CLUSTER.contains(key) || key.startsWith("ssl.");
            if (isOfCluster && !changed.hasValueOf(former, key)) {
                throw refusal(key, value, "the value with which the cluster has started, for all brokers");
            }
            // KIP-966: the cluster has stored the value of its start, which has priority over a broker's file.
            if (former.clusterDefaults().containsKey(key) && !changed.hasValueOf(former, key)) {
                throw refusal(
                        key,
                        value,
                        "a change through Admin, for a topic or for all brokers, because a cluster with eligible leader"
                                + " replicas ignores a new value in the file of a broker");
            }
        });
        if (!Collections.disjoint(changes.keySet(), OF_COORDINATORS)) {
            requireEnough(brokerCount, changed);
        }
        checkRights(changed);
        return changed;
    }

    private static void checkRights(BrokerConfig config) {
        if (config.explicit(AuthorizerConfig.SUPER_USERS).isPresent()
                || config.explicit(AuthorizerConfig.ALLOW_EVERYONE).isPresent()) {
            AuthorizerConfig.check(config);
        }
    }

    private static IllegalArgumentException refusal(String key, String value, String expected) {
        return new IllegalArgumentException(
                "brokerConfig: " + key + "=" + ShownConfigs.value(key, value) + " (expected: " + expected + ")");
    }

    private static Map<String, String> withOneSessionTimeout(Map<String, String> asSet) {
        Map<String, String> config = new TreeMap<>();
        asSet.forEach((key, value) -> {
            if (config.put(key.replace(KRAFT_SESSION_TIMEOUT, BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT), value) != null) {
                throw new IllegalArgumentException(
                        "brokerConfig: " + KRAFT_SESSION_TIMEOUT + " and " + BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT
                                + " (expected: one of them, because they mean the same)");
            }
        });
        return config;
    }

    /** With more replicas than brokers, these topics could not be created, and no group or transaction would ever get a coordinator. */
    private static void requireEnough(int brokers, BrokerConfig config) {
        for (String name : OF_COORDINATORS) {
            if (config.explicit().containsKey(name) && config.intValue(name) > brokers) {
                throw new IllegalArgumentException(name + ": " + config.intValue(name) + " (expected: 1 to " + brokers
                        + ", the number of brokers)");
            }
        }
    }

    /** {@return these configs for brokers of another release} */
    public BrokerConfigs in(KafkaRelease release) {
        SortedMap<Integer, BrokerConfig> changed = new TreeMap<>(byId);
        changed.replaceAll((id, config) -> config.in(release));
        return new BrokerConfigs(changed, ofAdded.in(release));
    }

    /** {@return these configs, with other configs for one broker} */
    public BrokerConfigs with(int id, BrokerConfig config) {
        SortedMap<Integer, BrokerConfig> changed = new TreeMap<>(byId);
        changed.put(id, config);
        return new BrokerConfigs(changed, ofAdded);
    }

    /** {@return the configs of the broker with this id} */
    public BrokerConfig of(int id) {
        return byId.getOrDefault(id, ofAdded);
    }
}
