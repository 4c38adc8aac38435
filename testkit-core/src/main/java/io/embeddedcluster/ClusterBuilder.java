package io.embeddedcluster;

import io.embeddedcluster.internal.engine.BuilderWithDefaults;
import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.engine.kafka.RegistryPlan;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.world.ClusterStateException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a cluster, which {@link #start()} starts. {@link Cluster#builder()} makes a builder.
 *
 * <p>Threading: one thread.
 */
public final class ClusterBuilder extends BuilderWithDefaults {

    private int brokers = 1;
    private String name = "";
    private int firstBrokerId = 1;
    private @Nullable Integer quorum;
    private int observers;
    private int zones;
    private String quorumConnectString = "";
    private String kafkaVersion = "";
    private SecurityProtocol security = SecurityProtocol.PLAINTEXT;
    private final List<String> extraListeners = new ArrayList<>();
    private final Map<String, String> users = new LinkedHashMap<>();
    private final Map<String, List<String>> acls = new LinkedHashMap<>();
    private boolean hasSchemaRegistry;
    private final Map<String, String> schemaRegistryConfig = new LinkedHashMap<>();
    private boolean hasHistory;
    private long seed;
    private int brokerPortBase;
    private int quorumPortBase;
    private final Map<String, Supplier<TopicSpec>> topics = new LinkedHashMap<>();
    private final Map<String, String> brokerConfig = new LinkedHashMap<>();
    private final Map<String, String> quorumConfig = new LinkedHashMap<>();
    private @Nullable String engine;

    ClusterBuilder() {}

    /**
     * Names the cluster, so that one world can have several Kafka clusters. The nodes then have names such as {@code east-broker-1}.
     *
     * <p>{@link io.embeddedcluster.world.World#of World.of(east, west)} joins the clusters in one world. These rules then apply:
     *
     * <ul>
     *   <li>The clusters share one HTML report.
     *   <li>The {@code properties()} that the testkit gives to an application that it starts have the name of the cluster before each key,
     *       as in {@code east.bootstrap.servers}.
     *   <li>A {@link io.embeddedcluster.world.ClusterLink} carries the connections of clients to one cluster, so the other direction needs
     *       a second link.
     *   <li>A check of your application's work, such as {@code happenedOnceFor("orders")}, is refused if two clusters have a topic with
     *       this name, because the name is ambiguous.
     * </ul>
     *
     * @param name a word in lower case, such as {@code east}
     */
    public ClusterBuilder name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Sets the number of brokers.
     *
     * @param count 0 to {@value ClusterPlan#MAX_BROKERS}; 1 by default; 0 for an ensemble alone
     */
    public ClusterBuilder brokers(int count) {
        brokers = count;
        return this;
    }

    /**
     * Sets the node id of the first broker. The ids of the others follow. Kafka's own test clusters and Spring's embedded Kafka begin at 0.
     *
     * @param id 0 to {@value ClusterPlan#MAX_FIRST_BROKER_ID}; 1 by default
     */
    public ClusterBuilder firstBrokerId(int id) {
        firstBrokerId = id;
        return this;
    }

    /**
     * Sets the number of quorum nodes.
     *
     * @param count 1 to {@value ClusterPlan#MAX_QUORUM}; 1 by default
     */
    public ClusterBuilder quorum(int count) {
        quorum = count;
        return this;
    }

    /**
     * Sets the number of additional quorum nodes without a vote.
     *
     * @param count 0 to {@value ClusterPlan#MAX_OBSERVERS}; 0 by default
     */
    public ClusterBuilder observers(int count) {
        observers = count;
        return this;
    }

    /**
     * Spreads the nodes over the racks {@code a}, {@code b}, {@code c} and so on. Brokers take the racks in turn, and so do quorum nodes.
     * {@link Cluster#zone} returns the nodes of a rack.
     *
     * <p>If you set {@code broker.rack} for a broker, the broker lies in this zone.
     *
     * <p>A consumer reads from the replica in its own zone if it sets a rack, such as {@code client.rack=a}, and the brokers have
     * {@code replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector}.
     *
     * <p>The fault {@code isolate(zone)} cuts a zone off from the other nodes, but not from the clients. So a consumer can keep fetching
     * from a former leader in this zone until the consumer's {@code metadata.max.age.ms} is over.
     *
     * @param count at most the number of brokers; 0, the default, for no zones
     */
    public ClusterBuilder zones(int count) {
        zones = count;
        return this;
    }

    /**
     * Lets the brokers use a running ensemble: real ZooKeeper servers, or the quorum of another cluster. This cluster then has no quorum
     * nodes of its own. No other Kafka cluster may use that ensemble. The testkit does not disturb it or stop it, and the znodes of the
     * brokers stay there.
     *
     * <p>The ensemble notices that a broker is gone when the broker's session expires. Brokers ask for a session timeout of 6 seconds,
     * unless {@code zookeeper.session.timeout.ms} is set, because an external ensemble does not compensate for pauses of this JVM. The
     * ensemble may grant a longer timeout; its minimum is twice its {@code tickTime} by default. The timeout also runs at a breakpoint.
     *
     * <p>No fault hits the connections to this ensemble, so an isolated broker keeps its session and remains a leader.
     *
     * @param connectString {@code host:port}, several joined by commas
     */
    public ClusterBuilder quorumConnectString(String connectString) {
        if (connectString.isBlank()) {
            throw new IllegalArgumentException(
                    "quorumConnectString: \"" + connectString + "\" (expected: host:port, joined by commas)");
        }
        quorumConnectString = connectString;
        return this;
    }

    /**
     * Lets the brokers look like an older release. They offer clients only the APIs, versions and features of this release.
     *
     * @param release {@code 2.8}, {@code 3.0} to {@code 3.9}, or {@code 4.0} to {@code 4.4}, which is the default
     */
    public ClusterBuilder kafkaVersion(String release) {
        kafkaVersion = String.valueOf(release); // null is refused as any other unknown release
        return this;
    }

    /**
     * Decides how clients connect to the brokers. The cluster makes the certificates. {@link Cluster#clientProperties()} has all settings
     * that a client needs.
     *
     * @param protocol {@link SecurityProtocol#PLAINTEXT} by default
     */
    public ClusterBuilder security(SecurityProtocol protocol) {
        security = protocol;
        return this;
    }

    /**
     * Gives each broker more ports, for clients that connect in another way than {@link #security} says. {@link Cluster#listener} has their
     * addresses and settings. {@link BrokerListener} says what the listeners share.
     *
     * @param protocols one for each further listener, none by default; {@link #start()} refuses two listeners with the same protocol
     */
    public ClusterBuilder extraListeners(SecurityProtocol... protocols) {
        for (SecurityProtocol protocol : protocols) {
            extraListeners.add(protocol.name());
        }
        return this;
    }

    /**
     * Adds a user as which clients can log in. If clients must log in and the test adds no user, the cluster has one user.
     *
     * @throws IllegalArgumentException if there is a user with this name already, or if the name or the password is missing
     */
    public ClusterBuilder user(String name, String password) {
        ClientAccess.requireUser(name, password);
        if (users.putIfAbsent(name, password) != null) {
            throw new IllegalArgumentException("user " + name + " is named twice (expected: each user once)");
        }
        return this;
    }

    /**
     * Gives a {@linkplain #user user} a right. If any user has an ACL, the brokers check the rights of all clients, and a user without ACLs
     * may do nothing. The broker config {@code super.users} names users that may do everything.
     *
     * @param acl for example {@code read topic orders}; {@link Users#grant} describes the form, and {@link #start()} checks it
     */
    public ClusterBuilder acl(String user, String acl) {
        acls.computeIfAbsent(user, name -> new ArrayList<>())
                .add(String.valueOf(acl)); // null is refused as any other wrong text
        return this;
    }

    /**
     * Decides whether the nodes record the {@linkplain Cluster#history() history} of their clients from the start.
     *
     * @param isRecorded false by default; then the system property {@code embeddedcluster.history=true} still switches it on
     */
    public ClusterBuilder history(boolean isRecorded) {
        hasHistory = isRecorded;
        return this;
    }

    /**
     * Sets the seed of all random numbers.
     *
     * @param seed any number; 0, the default, chooses a random seed
     */
    public ClusterBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /** Adds a topic. Each partition has 3 replicas, or one per broker if there are fewer than 3 brokers. */
    public ClusterBuilder topic(String name, int partitions) {
        TopicSpec topic = TopicSpec.of(name, partitions, 1);
        return add(name, () -> TopicSpec.of(topic.name(), topic.partitions(), defaultReplicationFactor()));
    }

    /** Adds a topic. */
    public ClusterBuilder topic(TopicSpec topic) {
        return add(topic.name(), () -> topic);
    }

    private ClusterBuilder add(String name, Supplier<TopicSpec> topic) {
        if (topics.putIfAbsent(name, topic) != null) {
            throw new IllegalArgumentException("topic " + name + " is named twice (expected: each topic once)");
        }
        return this;
    }

    /**
     * Sets a config of every broker, for example {@code auto.create.topics.enable}, or of one broker, for example {@code
     * broker-2.broker.rack}. The config of one broker has priority. The prefix never has the {@linkplain #name name} of the cluster.
     */
    public ClusterBuilder brokerConfig(String key, String value) {
        brokerConfig.put(key, value);
        return this;
    }

    /** Sets a config of every quorum node, with its name in ZooKeeper's {@code zoo.cfg}, for example {@code tickTime}. */
    public ClusterBuilder quorumConfig(String key, String value) {
        quorumConfig.put(key, value);
        return this;
    }

    /**
     * Decides whether the cluster has a {@linkplain Cluster#schemaRegistry() schema registry}. It needs the module {@code testkit-schema-registry}.
     *
     * @param isWanted false by default
     */
    public ClusterBuilder schemaRegistry(boolean isWanted) {
        hasSchemaRegistry = isWanted;
        return this;
    }

    /** Sets a config of the schema registry, for example {@code schema.compatibility.level}. */
    public ClusterBuilder schemaRegistryConfig(String key, String value) {
        schemaRegistryConfig.put(key, value);
        return this;
    }

    /**
     * Gives broker <i>n</i> the port base + n. Its first extra listener has base + 100 + n, and so on.
     *
     * @param base 0, the default, for random ports; or 1023 to 65,000
     */
    public ClusterBuilder brokerPortBase(int base) {
        brokerPortBase = base;
        return this;
    }

    /**
     * Gives quorum node <i>n</i> the port base + n.
     *
     * @param base 0, the default, for random ports; or 1023 to 65,000
     */
    public ClusterBuilder quorumPortBase(int base) {
        quorumPortBase = base;
        return this;
    }

    @Override
    protected boolean hasFixedPorts() {
        return brokerPortBase != 0 || quorumPortBase != 0 || schemaRegistryConfig.containsKey("port");
    }

    /**
     * Sets the engine, which decides which servers run.
     *
     * @param name {@code embedded} for the servers of the testkit; by default, the value of the system property {@code
     *     embeddedcluster.engine}, or else {@code embedded}
     */
    public ClusterBuilder engine(String name) {
        engine = String.valueOf(name); // null is refused as any other unknown name
        return this;
    }

    private String engineName() {
        return engine != null ? engine : Engines.defaultName(defaultSettings());
    }

    /**
     * Returns whether the engine has this capability, without a start. On some machines, a running cluster supports less.
     *
     * @throws IllegalArgumentException if there is no such engine
     */
    public boolean supports(EngineCapability capability) {
        return capability.isAmong(Engines.capabilities(engineName()));
    }

    private int quorumCount() {
        if (quorum == null) {
            return quorumConnectString.isEmpty() ? 1 : 0;
        }
        return quorum;
    }

    private int defaultReplicationFactor() {
        return Math.max(1, Math.min(3, brokers));
    }

    /**
     * Starts the cluster, and returns when every broker is registered and all replicas of every topic are in sync.
     *
     * @throws IllegalArgumentException if a value is not allowed; in this case, nothing has been started. The message names the value and
     *     what is allowed
     * @throws ClusterStateException if the cluster did not start in time
     */
    public Cluster start() {
        ClusterPlan plan = new ClusterPlan(
                name,
                brokers,
                firstBrokerId,
                quorumCount(),
                observers,
                zones,
                quorumConnectString,
                topics.values().stream().map(topic -> topic.get().planned()).toList(),
                brokerConfig,
                quorumConfig,
                kafkaVersion,
                new ClientAccess(security.name(), extraListeners, users, acls),
                new RegistryPlan(hasSchemaRegistry, schemaRegistryConfig),
                seed != 0 ? seed : defaultSeed(),
                brokerPortBase,
                quorumPortBase);
        boolean isRecorded = Engines.asksForHistory(defaultSettings()) || hasHistory;
        if (isRecorded && !supports(EngineCapability.HISTORY)) {
            throw new IllegalArgumentException("history: true (expected: false, because only the engine "
                    + Engines.EMBEDDED + " records a history)");
        }
        try {
            Cluster cluster = new Cluster(Engines.start(engineName(), plan, defaultSettings()));
            if (isRecorded) {
                cluster.history().start();
            }
            return RunningClusters.add(cluster);
        } catch (IllegalStateException e) {
            throw new ClusterStateException(String.valueOf(e.getMessage()), e);
        }
    }
}
