package io.embeddedcluster;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.history.PushedMetrics;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.ReplicaSetHandle;
import io.embeddedcluster.internal.fault.kafka.KafkaFaults;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * A running cluster in this JVM: Kafka brokers on an ensemble of ZooKeeper quorum nodes. Clients connect over TCP on the loopback address.
 *
 * <pre>{@code
 * try (Cluster cluster = Cluster.builder().brokers(3).quorum(3).topic("orders", 3).start()) {
 *     cluster.leaderOf("orders", 0).kill();
 *     cluster.await().topic("orders").hasLeaders();
 * }
 * }</pre>
 *
 * <p>After the cluster is closed, methods that change it or read its state throw an {@link IllegalStateException}. So do the methods that need
 * brokers, if the cluster has no brokers.
 *
 * <p>Threading: any thread, several at a time.
 */
public final class Cluster implements RunningCluster {

    private final KafkaEngine engine;
    private final MetadataViews metadata;
    private final TopicViews topics;
    private final GroupViews groups;
    private final TransactionViews transactions;
    private final ClusterNodes nodes;
    private final KafkaFaults faults;

    Cluster(KafkaEngine engine) {
        this.engine = engine;
        this.nodes = new ClusterNodes(this, engine);
        this.metadata = new MetadataViews(this, engine);
        this.topics = new TopicViews(this, engine);
        this.groups = new GroupViews(this, engine);
        this.transactions = new TransactionViews(this, engine);

        this.faults = new KafkaFaults(nodes, engine, new ActiveFaults(engine));
        ClusterParts.register(this, faults);
    }

    /** {@return a builder; without further settings, the cluster has one broker and one quorum node} */
    public static ClusterBuilder builder() {
        return new ClusterBuilder();
    }

    /** {@return the addresses of all brokers, running or not, for the {@code bootstrap.servers} of a client} */
    public String bootstrapServers() {
        KafkaFaults.requireBrokers(engine);
        return String.join(",", brokers().stream().map(ClusterNode::address).toList());
    }

    /**
     * Returns the addresses of all quorum nodes, running or not, as the connect string of a ZooKeeper client.
     *
     * @throws UnsupportedOperationException if the cluster's engine runs no ZooKeeper servers
     */
    public String quorumConnectString() {
        engine.require(EngineCapability.ZOOKEEPER, "the connect string of a ZooKeeper client");
        return engine.quorumConnectString();
    }

    /** {@return the properties with which any Kafka client finds the brokers, and the schema registry if there is one} */
    public Properties clientProperties() {
        Properties properties = new Properties();
        properties.putAll(engine.clientSettings());
        properties.putAll(engine.registrySettings());
        properties.setProperty("bootstrap.servers", bootstrapServers());
        return properties;
    }

    /**
     * Returns the properties with which any Kafka client finds the brokers and logs in as this user.
     *
     * @throws IllegalStateException if the clients of the listener of {@code security} do not log in
     * @throws IllegalArgumentException if there is no such user
     */
    public Properties clientProperties(String user) {
        Properties properties = clientProperties();
        properties.putAll(users().clientSettings(user));
        return properties;
    }

    /** {@return the users as which clients log in} Throws an {@link IllegalStateException} if this cluster has no users. */
    public Users users() {
        return Users.of(this, engine);
    }

    /**
     * Returns the listener of the brokers with this protocol. The other methods of this class are about the listener of {@code security}.
     *
     * @throws IllegalArgumentException if the brokers have no such listener
     */
    public BrokerListener listener(SecurityProtocol protocol) {
        KafkaFaults.requireBrokers(engine);
        return BrokerListener.of(engine, protocol);
    }

    /** {@return the certificate that clients must trust; empty if no node uses TLS} */
    public Optional<TrustedCertificate> trustedCertificate() {
        return engine.trustedCertificate();
    }

    /** {@return the {@code ZKClientConfig} properties for TLS, which needs Netty in the client; none if the quorum nodes accept no TLS} */
    public Map<String, String> zooKeeperProperties() {
        return engine.zooKeeperSettings();
    }

    /** {@return Kafka's cluster id} Throws a {@link ClusterStateException} if no broker answers. */
    public String clusterId() {
        KafkaFaults.requireBrokers(engine);
        return metadata.clusterId();
    }

    /** {@return whether the cluster's engine has this capability; if not, the methods that need it throw an exception} */
    public boolean supports(EngineCapability capability) {
        return capability.isAmong(engine.capabilities());
    }

    @Override
    public long seed() {
        return engine.seed();
    }

    /** {@return all brokers, then all quorum nodes, then the schema registry if there is one} */
    @Override
    public List<ClusterNode> nodes() {
        return nodes.all();
    }

    /** {@return the schema registry} Throws an {@link IllegalStateException} if this cluster has no schema registry. */
    public SchemaRegistry schemaRegistry() {
        return nodes.requireRegistry();
    }

    /** {@return all brokers sorted by node id, including the brokers that the test has added} */
    public List<Broker> brokers() {
        return nodes.brokers();
    }

    /**
     * Starts one more broker, and returns when it is registered. The broker has the next node id, the configs for all brokers, the Kafka
     * release of the last broker, and the next zone in turn. It has no partitions until an administrator moves a partition there or creates a topic.
     *
     * @throws IllegalStateException if the cluster has no brokers, has 32 brokers, or is closed
     * @throws ClusterStateException if the broker was not registered in time
     */
    public Broker addBroker() {
        return addBroker(Map.of());
    }

    /** As {@link #addBroker()}, with further configs such as {@code broker.rack}. Refuses the same configs as {@link Broker#restart}. */
    public Broker addBroker(Map<String, String> configs) {
        return nodes.addBroker(configs, this::describe);
    }

    /** {@linkplain Broker#restart Restarts} one broker after the other, each when all replicas are in sync. All brokers must run. */
    public void rollingRestart() {
        nodes.roll(broker -> broker.restart(Map.of()));
    }

    /** As {@link #rollingRestart}, but {@linkplain Broker#upgrade starts each broker as another release}, such as {@code 4.4}. */
    public void rollingUpgrade(String kafkaVersion) {
        nodes.roll(broker -> broker.upgrade(kafkaVersion));
    }

    /** {@return the zones in which brokers or quorum nodes lie, sorted by rack; an empty list if no node has a rack} */
    public List<Zone> zones() {
        return nodes.zones();
    }

    /** {@return the nodes of one rack, such as {@code a}} Throws an {@link IllegalArgumentException} if no node lies in this rack. */
    public Zone zone(String rack) {
        return nodes.zone(rack);
    }

    /** {@return the broker with this id, by default from 1} Throws an {@link IllegalArgumentException} if there is no such broker. */
    public Broker broker(int id) {
        return ClusterNodes.one("broker", brokers(), id);
    }

    /** {@return all quorum nodes by node id: voters, observers and added nodes; an empty list if the brokers use an external ensemble} */
    public List<QuorumNode> quorum() {
        return nodes.quorum();
    }

    /**
     * Starts one more quorum node, and returns when it follows the ensemble and serves clients. The node has the next id. It becomes a
     * member of the ensemble only when a client calls {@code admin.reconfigure(node.serverLine(), null, null, -1, null)}. This needs {@code
     * quorumConfig("reconfigEnabled", "true")}, and {@code skipACL=yes} or a super user. As in ZooKeeper, a node that is not yet a member
     * can start again only with an empty disk. A broker knows only the quorum nodes that existed when the broker started.
     *
     * @throws IllegalStateException if the ensemble is one standalone node, or the cluster is closed
     * @throws ClusterStateException if the node did not serve in time
     */
    public QuorumNode addQuorumNode() {
        engine.requireOpen(EngineCapability.ADD_QUORUM_NODE, "a new quorum node");
        return nodes.addQuorumNode(this::describe);
    }

    /** {@return the quorum node with this id, from 1} Throws an {@link IllegalArgumentException} if there is no such node. */
    public QuorumNode quorumNode(int id) {
        return ClusterNodes.one("quorum node", quorum(), id);
    }

    /**
     * Returns the current leader of a partition, as the metadata of the cluster names it.
     *
     * @throws ClusterStateException if the partition has no leader
     * @throws IllegalArgumentException if there is no such topic or partition
     */
    public Broker leaderOf(String topic, int partition) {
        return topics.leaderOf(topic, partition);
    }

    /** {@return the current controller} Throws a {@link ClusterStateException} if there is no controller. */
    public Broker controller() {
        KafkaFaults.requireBrokers(engine);
        return metadata.controller();
    }

    /**
     * Returns the current leader of the ensemble.
     *
     * @throws IllegalStateException if the quorum is outside of this cluster
     * @throws ClusterStateException if there is no leader
     */
    public QuorumNode quorumLeader() {
        return nodes.quorumLeader();
    }

    /** {@return the quorum nodes, for a failover} Throws an {@link IllegalStateException} if the quorum is outside of this cluster. */
    public ReplicaSet quorumReplicaSet() {
        return new ReplicaSetHandle(this, nodes.quorumState());
    }

    /** {@return the replicas of a partition, for a failover} Throws an {@link IllegalArgumentException} if there is no such partition. */
    public ReplicaSet replicaSet(String topic, int partition) {
        return new ReplicaSetHandle(this, topics.replicaState(topic, partition));
    }

    /**
     * Returns the open sessions of the ensemble, sorted by id, including the sessions of brokers.
     *
     * @return an empty list if no quorum node answers
     */
    public List<Session> sessions() {
        return Session.all(this, engine);
    }

    /**
     * Returns one session.
     *
     * @param id the value of {@code getSessionId()} of the ZooKeeper client
     * @throws IllegalArgumentException if the session is not open
     */
    public Session session(long id) {
        engine.requireOpen(EngineCapability.SESSIONS, "session 0x" + Long.toHexString(id));
        return Session.withId(this, engine, id);
    }

    /**
     * Returns the tree of znodes as text. Each line has the path and version of a znode, its session if it is ephemeral, and its data if
     * the data is text. The znodes below {@code /zookeeper} are left out. The answer comes from the quorum node with the newest state; it
     * is empty if no quorum node answers.
     */
    public String znodes() {
        engine.requireOpen(EngineCapability.ZNODES, "the tree of znodes");
        return engine.ensemble().znodes().orElse("");
    }

    ClusterStateException failure(String message) {
        return new ClusterStateException(message + "\n" + describe());
    }

    /**
     * Creates a topic, and returns when each partition has a leader and every broker knows the topic.
     *
     * @throws IllegalArgumentException if the cluster refuses the topic
     * @throws ClusterStateException if the topic was not created in time
     */
    public TopicView createTopic(TopicSpec spec) {
        new TopicChanges(this, engine).create(spec);
        return topic(spec.name());
    }

    /**
     * Deletes a topic, and returns when no running broker knows it any more.
     *
     * @throws IllegalArgumentException if there is no such topic, or the cluster refuses to delete it
     * @throws ClusterStateException if the topic was not deleted in time
     */
    public void deleteTopic(String name) {
        new TopicChanges(this, engine).delete(name);
    }

    /**
     * Returns the current state of a topic.
     *
     * @throws IllegalArgumentException if there is no such topic
     * @throws ClusterStateException if no broker answers
     */
    public TopicView topic(String name) {
        return topics.one(name);
    }

    TopicViews topicViews() {
        return topics;
    }

    /** {@return the current state of all topics, sorted by name, including the internal topics of the brokers} */
    public List<TopicView> topics() {
        engine.requireOpen(EngineCapability.METADATA, "the topics");
        return topics.all();
    }

    /** {@return the current state of a group of consumers} Throws a {@link ClusterStateException} if no broker coordinates such a group now. */
    public GroupView group(String id) {
        return groups.one(id);
    }

    /** {@return the current state of a share group} Throws a {@link ClusterStateException} if no broker coordinates such a group now. */
    public ShareGroupView shareGroup(String id) {
        return groups.oneShared(id);
    }

    GroupViews groupViews() {
        return groups;
    }

    /** {@return all groups of consumers that brokers coordinate now, sorted by id, without the share groups} */
    public List<GroupView> groups() {
        engine.requireOpen(EngineCapability.GROUPS, "a list of groups");
        return groups.all();
    }

    /**
     * Returns the broker that coordinates a group now, even if the group does not exist.
     *
     * @throws ClusterStateException if the group has no coordinator now, because no client has used a group yet or because the coordinator is
     *     changing
     */
    public Broker coordinatorOf(String groupId) {
        return groups.coordinatorOf(groupId);
    }

    /** {@return the metrics that clients pushed to the running brokers, oldest first; needs {@code client.telemetry.enable=true}} */
    public List<PushedMetrics> pushedMetrics() {
        engine.requireOpen(EngineCapability.CLIENT_METRICS, "a list of pushed metrics");
        return engine.pushedMetrics();
    }

    /**
     * Returns the current transaction of a transactional id, or the last one if it has ended.
     *
     * @throws ClusterStateException if no producer had the id, or no broker coordinates it now
     */
    public TransactionView transaction(String id) {
        return transactions.one(id);
    }

    TransactionViews transactions() {
        return transactions;
    }

    /**
     * Returns the broker that coordinates the transactions of an id now, even if no producer has the id.
     *
     * @throws ClusterStateException if the id has no coordinator now, because no client has used a transaction yet or because the coordinator is
     *     changing
     */
    public Broker transactionCoordinatorOf(String transactionalId) {
        return transactions.coordinatorOf(transactionalId);
    }

    boolean isClosed() {
        return engine.isClosed();
    }

    MetadataViews metadataViews() {
        return metadata;
    }

    /**
     * Returns the records of a topic that a {@code read_committed} consumer gets, sorted by partition and offset, from the logs of the
     * leaders. Waits up to 30 seconds for the markers of ended transactions, and until each partition has a running leader that knows which
     * records are committed (KIP-207). A new leader does not know this while fewer than {@code min.insync.replicas} are in sync.
     *
     * @throws IllegalArgumentException if there is no such topic
     * @throws ClusterStateException if a partition had no such leader, or no such marker, in time
     */
    public List<CommittedRecord> records(String topic) {
        return new CommittedRecords(topics, await(), topic).visible();
    }

    /** As {@link #records}, but also returns the records of aborted and open transactions, as a {@code read_uncommitted} consumer does. */
    public List<CommittedRecord> allRecords(String topic) {
        return new CommittedRecords(topics, await(), topic).all();
    }

    /**
     * Returns a builder for numbered records, which your version of Kafka's client sends and reads while the test injects faults.
     *
     * @throws IllegalArgumentException if there is no such topic
     */
    public TrafficBuilder traffic(String topic) {
        return new TrafficBuilder(this, engine, topic);
    }

    @Override
    public ClusterAwait await() {
        return new ClusterAwait(this, engine.waitLimit());
    }

    @Override
    public Faults faults() {
        return faults;
    }

    /** Writes into the journal what the test did. */
    void record(String kind, String detail) {
        engine.record(kind, detail);
    }

    @Override
    public Journal journal() {
        return engine.journal();
    }

    /**
     * Checks that the nodes kept their promises so far. {@link io.embeddedcluster.check.Anomaly} lists all of them.
     *
     * <p>For each partition: every batch that was acknowledged with acks=all is in the log at its offset, no idempotent batch is there
     * twice, replicas are the same below the high watermark, and leader epochs only rise. No topic with acknowledged batches has vanished.
     *
     * <p>For the ensemble of this cluster: every answered write is there, quorum nodes that have applied the same writes have the same
     * state, and each ephemeral znode has an open session. Quorum nodes that serve clients have 10 seconds to catch up with one another.
     *
     * @return the result, without anomalies
     * @throws CheckFailedError if a promise was broken; the message says what led to it
     * @throws IllegalStateException if the cluster is closed, or if no client has written a record or used ZooKeeper
     * @throws ClusterStateException if the check cannot ask a node that it needs: no broker answers, a partition has no running leader, or no
     *     quorum node of a cluster without brokers answers
     */
    @Override
    public CheckResult check() {
        return Checks.ofNodes(this, engine);
    }

    /** {@return what Kafka and ZooKeeper clients have asked and were answered} While it is recorded, {@link #check()} also checks the delivery. */
    @Override
    public History history() {
        return engine.history();
    }

    /** {@return the state of the cluster in some lines: nodes, roles, leaders, ISR, active faults} */
    @Override
    public String describe() {
        return ClusterDescription.of(this, engine);
    }

    /** {@return the cluster in one line: its seed, and each node with its address and whether it is down or paused} */
    @Override
    public String toString() {
        return ClusterDescription.line(this);
    }

    /**
     * Ends every node at once, and frees every port, thread and buffer. A second call does nothing. An interrupt does not stop it, and the
     * thread stays interrupted.
     *
     * @throws ClusterStateException if an exception in a node was a defect of the testkit
     * @throws AssertionError if a fault has never fired, or if the test has called {@link io.embeddedcluster.world.Effects#check} and none of the returned checks
     */
    @Override
    public void close() {
        ClusterParts.of(this).active().closeCluster(() -> Checks.close(engine));
    }
}
