package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The settings of a cluster.
 *
 * @param name distinguishes the cluster from other Kafka clusters of a test; empty for no name
 * @param brokers number of brokers, 0 to {@value #MAX_BROKERS}
 * @param firstBrokerId node id of the first broker, 0 to {@value #MAX_FIRST_BROKER_ID}; the other brokers have the next ids
 * @param quorum number of voting quorum nodes, 1 to {@value #MAX_QUORUM}; 0 if the quorum is outside of this cluster
 * @param observers number of quorum nodes without a vote, 0 to {@value #MAX_OBSERVERS}; their ids come after the ids of the voting nodes
 * @param zones number of racks over which the nodes are spread, 0 to {@value #MAX_ZONES}
 * @param quorumConnectString the servers of an outside quorum, as {@code host:port} with commas between them; empty if the cluster has its
 *     own quorum
 * @param topics topics that are created before the cluster is ready
 * @param brokerConfig broker configs; the key is the name. Brokers on an outside quorum always have a session timeout
 * @param quorumConfig configs of quorum nodes; the key is the name
 * @param kafkaVersion the release of Kafka that clients see; empty for the one that the engine has
 * @param access how clients connect to the brokers
 * @param registry the schema registry
 * @param seed the seed of all random numbers; 0 for a random seed
 * @param brokerPortBase broker n listens on port base + n, and each further listener {@value #LISTENER_PORT_DISTANCE} ports higher; 0 for
 *     random ports
 * @param quorumPortBase quorum node n listens on port base + n; 0 for random ports
 */
public record ClusterPlan(
        String name,
        int brokers,
        int firstBrokerId,
        int quorum,
        int observers,
        int zones,
        String quorumConnectString,
        List<Topic> topics,
        Map<String, String> brokerConfig,
        Map<String, String> quorumConfig,
        String kafkaVersion,
        ClientAccess access,
        RegistryPlan registry,
        long seed,
        int brokerPortBase,
        int quorumPortBase) {

    /** The number of brokers in one cluster. A cluster with more brokers does not start. */
    @Limit("Kafka")
    public static final int MAX_BROKERS = 32;

    /** The highest node id that the first broker may have. */
    public static final int MAX_FIRST_BROKER_ID = 500;

    /**
     * The number of voting ZooKeeper servers in one cluster ({@code quorum}). A cluster with more servers does not start.
     */
    @Limit("ZooKeeper")
    public static final int MAX_QUORUM = 9;

    /**
     * The number of observers in one cluster. An observer is a ZooKeeper server without a vote. A cluster with more observers does not
     * start.
     */
    @Limit("ZooKeeper")
    public static final int MAX_OBSERVERS = 9;

    /**
     * The number of zones (racks) in one cluster, because each zone has a letter as its name. A cluster with more zones does not
     * start.
     */
    @Limit("Kafka")
    public static final int MAX_ZONES = 26;

    /** The config that puts a broker into a zone. */
    static final String RACK = "broker.rack";

    /** The distance between the fixed ports of two listeners of a broker. */
    public static final int LISTENER_PORT_DISTANCE = 100;

    /**
     * The session timeout of brokers on an outside quorum. An outside quorum does not compensate for pauses of this JVM, so the sessions
     * must outlive such a pause.
     */
    private static final String OUTSIDE_SESSION_TIMEOUT_MILLIS = "6000";

    private static final int MIN_PORT_BASE = 1_023;
    private static final int MAX_PORT_BASE = 65_000;

    /** Copies the settings. {@link Engines#start} checks them. */
    public ClusterPlan {
        topics = List.copyOf(topics);
        brokerConfig = new LinkedHashMap<>(brokerConfig);
        if (!quorumConnectString.isEmpty() && !brokerConfig.containsKey(BrokerConfigs.KRAFT_SESSION_TIMEOUT)) {
            brokerConfig.putIfAbsent(BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT, OUTSIDE_SESSION_TIMEOUT_MILLIS);
        }
        brokerConfig = Collections.unmodifiableMap(brokerConfig);
        access = access.with(brokerConfig);
        quorumConfig = Collections.unmodifiableMap(new LinkedHashMap<>(quorumConfig));
    }

    /** {@return Kafka's cluster id} The clusters of one test have the same seed, but different names. */
    public String clusterId(long actualSeed) {
        return Uuid.random(new RandomStreams(actualSeed).stream(name + "cluster-id"))
                .toString();
    }

    /**
     * Checks all settings.
     *
     * @throws IllegalArgumentException if a value is not allowed; the message has the value and what is expected
     */
    void requireValid() {
        if (!name.matches("([a-z][a-z0-9]*(-[a-z0-9]+)*)?")) {
            throw new IllegalArgumentException("name: \"" + name + "\" (expected: a word in lower case, such as east)");
        }
        requireRange("brokers", brokers, 0, MAX_BROKERS);
        requireRange("firstBrokerId", firstBrokerId, 0, MAX_FIRST_BROKER_ID);
        requireRange("observers", observers, 0, MAX_OBSERVERS);
        if (quorum <= 1 && observers > 0) {
            throw new IllegalArgumentException("observers: " + observers + ", but quorum: " + quorum
                    + " (expected: at least 2 voting quorum nodes if there are observers, as in ZooKeeper)");
        }
        if (quorumConnectString.isEmpty()) {
            requireRange("quorum", quorum, 1, MAX_QUORUM);
        } else {
            requireOutside(brokers, quorum, quorumConfig, quorumPortBase);
        }
        requireValidZones();
        requirePortBase("brokerPortBase", brokerPortBase);
        requirePortBase("quorumPortBase", quorumPortBase);
        requireApart(brokers, quorum + observers, brokerPortBase + firstBrokerId - 1, quorumPortBase);
        if (brokerPortBase != 0) {
            requirePortsOfExtraListeners();
        }
        requireValues("brokerConfig", brokerConfig);
        requireValues("quorumConfig", quorumConfig);
        access.requireValid();
        requireValidRegistry();
        if (brokers == 0 && !topics.isEmpty()) {
            throw new IllegalArgumentException("brokers: 0, but topics are asked for (expected: at least 1 broker)");
        }
        if (brokers == 0 && (!brokerConfig.isEmpty() || brokerPortBase != 0)) {
            throw new IllegalArgumentException(
                    "brokers: 0, but brokerConfig: " + ShownConfigs.all(brokerConfig) + ", brokerPortBase: "
                            + brokerPortBase + " (expected: at least 1 broker, or neither of these settings)");
        }
        if (brokers == 0 && !access.isOpen()) {
            throw new IllegalArgumentException("brokers: 0, but security: " + access.protocol()
                    + " (expected: at least 1 broker, or no security; for the quorum, see client.portUnification)");
        }
        if (brokers == 0 && !access.extraListeners().isEmpty()) {
            throw new IllegalArgumentException("brokers: 0, but extraListeners: " + access.extraListeners()
                    + " (expected: at least 1 broker, or no extra listeners)");
        }
        for (Topic topic : topics) {
            if (topic.replicationFactor() > brokers) {
                throw new IllegalArgumentException("topic " + topic.name() + ": replicationFactor: "
                        + topic.replicationFactor() + " (expected: 1 to " + brokers + ", the number of brokers)");
            }
        }
    }

    private void requireValidZones() {
        requireRange("zones", zones, 0, MAX_ZONES);
        int nodeCount = brokers > 0 ? brokers : quorumNodes();
        if (zones > nodeCount) {
            throw new IllegalArgumentException("zones: " + zones + " (expected: at most " + nodeCount
                    + ", the number of " + (brokers > 0 ? "brokers" : "quorum nodes") + ", so that no zone is empty)");
        }
        if (zones > 0 && brokerConfig.containsKey(RACK)) {
            throw new IllegalArgumentException("zones: " + zones + ", but brokerConfig: " + RACK + "="
                    + brokerConfig.get(RACK) + " (expected: one of them, or the rack of a single broker, as in broker-"
                    + firstBrokerId + "." + RACK + "=b)");
        }
    }

    private void requireValidRegistry() {
        requireValues("schemaRegistryConfig", registry.config());
        if (!registry.isWanted() && !registry.config().isEmpty()) {
            throw new IllegalArgumentException("schemaRegistry: false, but schemaRegistryConfig: "
                    + ShownConfigs.all(registry.config()) + " (expected: schemaRegistry = true)");
        }
        if (registry.isWanted() && brokers == 0) {
            throw new IllegalArgumentException(
                    "brokers: 0, but schemaRegistry: true (expected: at least 1 broker, which stores the schemas)");
        }
    }

    private void requirePortsOfExtraListeners() {
        int base = brokerPortBase;
        for (String listener : access.extraListeners()) {
            base += LISTENER_PORT_DISTANCE;
            int first = base + firstBrokerId;
            boolean isShared = first <= quorumPortBase + quorumNodes() && quorumPortBase + 1 < first + brokers;
            if (base > MAX_PORT_BASE || isShared) {
                throw new IllegalArgumentException(
                        "brokerPortBase: " + brokerPortBase + " gives the listener " + listener
                                + " the port base " + base + " (expected: at most " + MAX_PORT_BASE
                                + ", and other ports than those of the quorum nodes)");
            }
        }
    }

    /** {@return the node ids of the brokers, in order} */
    public List<Integer> brokerIds() {
        return IntStream.range(firstBrokerId, firstBrokerId + brokers).boxed().toList();
    }

    /** {@return the number of all quorum nodes, with and without a vote} */
    public int quorumNodes() {
        return quorum + observers;
    }

    private static void requireOutside(int brokers, int quorum, Map<String, String> quorumConfig, int quorumPortBase) {
        if (brokers == 0) {
            throw new IllegalArgumentException("brokers: 0, and the quorum is outside (expected: at least 1 broker)");
        }
        if (quorum != 0 || !quorumConfig.isEmpty() || quorumPortBase != 0) {
            throw new IllegalArgumentException("quorum: " + quorum + ", quorumConfig: " + ShownConfigs.all(quorumConfig)
                    + ", quorumPortBase: " + quorumPortBase
                    + " (expected: none of them, because quorumConnectString names a quorum outside of this cluster)");
        }
    }

    /** {@return whether the quorum is outside of this cluster} */
    public boolean isQuorumOutside() {
        return !quorumConnectString.isEmpty();
    }

    private static void requireRange(String name, int value, int lowest, int highest) {
        if (value < lowest || value > highest) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + lowest + " to " + highest + ")");
        }
    }

    /** The values come from the user and may be null, for example if a system property is not set. */
    private static void requireValues(String name, Map<String, String> configs) {
        configs.forEach((key, value) -> {
            if (value == null) {
                throw new IllegalArgumentException(name + ": " + key + " is null (expected: a value)");
            }
        });
    }

    private static void requirePortBase(String name, int value) {
        if (value != 0 && (value < MIN_PORT_BASE || value > MAX_PORT_BASE)) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: 0 for random ports, or "
                    + MIN_PORT_BASE + " to " + MAX_PORT_BASE + ")");
        }
    }

    /** Refuses port bases that would give a broker and a quorum node the same port. The first node of each kind listens on base + 1. */
    private static void requireApart(int brokers, int quorum, int brokerPortBase, int quorumPortBase) {
        boolean areFixed = brokerPortBase >= MIN_PORT_BASE && quorumPortBase != 0;
        if (areFixed && brokerPortBase < quorumPortBase + quorum && quorumPortBase < brokerPortBase + brokers) {
            throw new IllegalArgumentException("brokerPortBase: " + brokerPortBase + " and quorumPortBase: "
                    + quorumPortBase + " give brokers and quorum nodes the same ports (expected: bases at least "
                    + (brokerPortBase < quorumPortBase ? brokers : quorum) + " apart)");
        }
    }

    /**
     * One topic.
     *
     * @param name the topic's name
     * @param partitions at least 1
     * @param replicationFactor at least 1
     * @param config topic configs; the key is the name
     */
    public record Topic(String name, int partitions, int replicationFactor, Map<String, String> config) {

        /**
         * Checks that each config has a value.
         *
         * @throws IllegalArgumentException if a value is null; the message names the config
         */
        public Topic {
            requireValues("topic " + name, config);
        }
    }
}
