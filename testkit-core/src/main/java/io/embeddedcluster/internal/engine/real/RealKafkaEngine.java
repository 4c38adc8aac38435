package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.admin.AdminEngine;
import io.embeddedcluster.internal.engine.admin.AdminSecurity;
import io.embeddedcluster.internal.engine.admin.BrokerAdmin;
import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClientUsers;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.engine.kafka.UserAcls;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.engine.process.PauseSignals;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.internal.judge.check.ClusterCheck;
import io.embeddedcluster.internal.judge.promise.TopicDeletionAsked;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The engine that runs Apache Kafka in child processes. Threading: any thread but an event loop. */
final class RealKafkaEngine extends AdminEngine {

    // Reference kafka#the-engine-kafka: You can kill and pause servers, restart them with other configs, and disturb
    // their network, requests and broker certificates. The engine also supports zones, TLS, PLAIN and SCRAM.
    // Reference kafka#what-real-brokers-cannot-do: Both engines lack these faults: power loss, wiped disks, slow nodes,
    // faults of disks and clocks, stale metadata, and [deliberate broker bugs](kafka-catalogue.md#planted-bugs). They
    // also lack upgrades, added nodes, client certificates, OAuth and `extraListeners`.
    // Reference kafka#what-real-brokers-cannot-do: The event log that `cluster.journal()` returns has only the actions
    // and faults of the test, and no events inside the brokers. The testkit cannot [record the clients'
    // requests](../checks.md#histories).
    // Reference kafka#what-real-brokers-cannot-do: Real brokers do not report the record locks of a share group. So the
    // testkit's [methods for share groups](../kafka.md#share-groups) `locks()`, `lockOf`, `hasStartOffsets()` and
    // `endLocks()` throw an exception. The lag of a share group is unknown until the first acknowledgement.
    private static final Set<Capability> ALL_CAPABILITIES = Set.of(
            NodeCapability.KILL,
            NodeCapability.SHUTDOWN,
            NodeCapability.RESTART,
            NodeCapability.PAUSE,
            NodeCapability.LINK_FAULTS,
            NodeCapability.REQUEST_FAULTS,
            NodeCapability.CERTIFICATE_FAULTS,
            NodeCapability.CHECK,
            EngineCapability.SECURITY,
            EngineCapability.METADATA,
            EngineCapability.CREATE_TOPIC,
            EngineCapability.COMMITTED_RECORDS,
            EngineCapability.GROUPS,
            EngineCapability.TRANSACTIONS,
            EngineCapability.COORDINATOR_FAULTS,
            EngineCapability.QUORUM_ROLES);

    private final String name;
    private final String clusterName;
    private final Set<Capability> capabilities;
    private final String outsideQuorum;
    private final ServerProcesses servers;
    private final List<NodeControl> brokers = new ArrayList<>();
    private final List<QuorumNodeControl> quorum = new ArrayList<>();
    private final Controllers controllers;
    private final ClientAccess access;
    private final Optional<TrustStoreFile> trustStore;
    private final AdminSecurity security;
    private final RealUsers users;
    private volatile boolean hasChangedBrokers;

    private RealKafkaEngine(String name, ServerProcesses servers, ClusterPlan plan) {
        super(
                servers.live(),
                new BrokerAdmin(Map.of("bootstrap.servers", servers.engineAddresses()), false),
                new FileReplicas(servers));
        this.name = name;
        this.clusterName = plan.name();
        this.capabilities = plan.isQuorumOutside() ? capabilitiesOnZooKeeper() : capabilitiesOnThisMachine();
        this.outsideQuorum = plan.quorumConnectString();
        this.servers = servers;
        // The engine's own client bypasses the relays, which report the deletions of other clients.
        topics().beforeDeletion(topicId ->
                servers.ledger().topicDeletionAsked(new NodeName("cluster"), new TopicDeletionAsked(topicId)));
        this.controllers = new Controllers(admin());
        this.access = plan.access();
        this.trustStore = access.needsTls()
                ? Optional.of(TrustStoreFile.write(servers.live().authority()))
                : Optional.empty();
        this.security = new AdminSecurity(
                admin(),
                () -> plan.brokerIds().stream().filter(servers::isResponsive).toList());
        this.users = new RealUsers(access, access.settingsWithoutUser(trustedCertificate()), servers, security);
        servers.brokers().forEach(slot -> brokers.add(new SlotControl(plan.firstBrokerId() + brokers.size(), slot)));
        servers.controllers().forEach(slot -> quorum.add(new ControllerControl(quorum.size() + 1, slot, controllers)));
    }

    static Set<Capability> capabilitiesOnThisMachine() {
        return ALL_CAPABILITIES.stream()
                .filter(capability -> capability != NodeCapability.PAUSE || PauseSignals.areAvailable())
                .collect(Collectors.toUnmodifiableSet());
    }

    // Reference kafka#the-engine-kafka: The quorum consists of real KRaft controllers, and `cluster.quorumLeader()`
    // returns the active controller. `cluster.controller()` throws an exception, because it must return a broker, and
    // no broker is a controller here. With Kafka 3.9, you can replace KRaft by your own ZooKeeper servers: set
    // `quorumConnectString`.
    /** The quorum is not part of this cluster, but clients can connect to it. */
    private static Set<Capability> capabilitiesOnZooKeeper() {
        return capabilitiesOnThisMachine().stream()
                .map(capability ->
                        capability == EngineCapability.QUORUM_ROLES ? EngineCapability.ZOOKEEPER : capability)
                .collect(Collectors.toUnmodifiableSet());
    }

    // Reference kafka#the-engine-kafka: A server needs many seconds to boot, and its method `start()` returns earlier.
    // While a server boots, `cluster.await()` extends its timeout by two minutes.
    /**
     * Starts a cluster.
     *
     * @param name of the engine, as its users know it
     * @param code finds the code of the servers
     */
    static RealKafkaEngine start(String name, ClusterPlan plan, Supplier<KafkaCode> code) {
        requireNoZooKeeper(name, plan);
        RealKafkaEngine engine = new RealKafkaEngine(name, ServerProcesses.start(plan, code.get()), plan);
        try {
            engine.topics().awaitBrokers(plan.brokers());
            engine.topics().create(plan.topics());
            engine.addUsers();
            engine.servers.live().markUp();
            return engine;
        } catch (RuntimeException | Error problem) {
            engine.close();
            throw problem;
        }
    }

    private void addUsers() {
        if (access.needsLogin()) {
            users.putAll(access.users());
        }
        if (!servers.security().acls().isEmpty()) {
            security.add(servers.security().acls());
        }
    }

    // Reference kafka#what-real-brokers-cannot-do: Both engines refuse these attributes of `@EmbeddedCluster`:
    // `kafkaVersion`, `schemaRegistry`, `observers`, `quorumConfig` and `brokers = 0`.
    private static void requireNoZooKeeper(String name, ClusterPlan plan) {
        if (plan.brokers() == 0 || plan.observers() > 0 || !plan.quorumConfig().isEmpty()) {
            throw new IllegalArgumentException("brokers: " + plan.brokers() + ", observers: " + plan.observers()
                    + ", quorumConfig: " + ShownConfigs.all(plan.quorumConfig())
                    + " (expected: at least one broker and neither of the others, because the quorum nodes of engine "
                    + name + " are Kafka's controllers and not ZooKeeper servers)");
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String clusterName() {
        return clusterName;
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public CoordinatorFaults coordinatorFaults() {
        return new RealCoordinatorFaults(admin(), groups(), transactions(), servers.engineAddresses());
    }

    @Override
    public List<NodeControl> nodes() {
        return Stream.concat(brokers.stream(), quorum.stream()).toList();
    }

    @Override
    public List<NodeControl> brokers() {
        return List.copyOf(brokers);
    }

    @Override
    public List<QuorumNodeControl> quorum() {
        return List.copyOf(quorum);
    }

    @Override
    public Map<String, String> racks() {
        return servers.configs().racks(brokers, quorum);
    }

    @Override
    public void configure(int broker, Map<String, String> configs) {
        servers.configure(broker, configs);
        hasChangedBrokers = true;
    }

    @Override
    public boolean hasChangedBrokers() {
        return hasChangedBrokers;
    }

    @Override
    public boolean isQuorumOutside() {
        return !outsideQuorum.isEmpty();
    }

    @Override
    public String quorumConnectString() {
        return isQuorumOutside()
                ? outsideQuorum
                : quorum.stream().map(NodeControl::address).collect(Collectors.joining(","));
    }

    @Override
    public Optional<TrustedCertificate> trustedCertificate() {
        return trustStore.map(TrustStoreFile::certificate);
    }

    @Override
    public Map<String, String> clientSettings() {
        return access.needsLogin() ? users.ofFirstUser() : access.settingsWithoutUser(trustedCertificate());
    }

    @Override
    public Optional<ClientUsers> users() {
        return access.needsLogin() ? Optional.of(users) : Optional.empty();
    }

    @Override
    public Optional<UserAcls> acls() {
        return servers.security().hasAuthorizer() ? Optional.of(security) : Optional.empty();
    }

    @Override
    public Ensemble ensemble() {
        return controllers;
    }

    @Override
    public Optional<MessageSources> sources() {
        return Optional.of(new RealSources(servers, topics(), transactions()));
    }

    @Override
    public CheckResult check() {
        return new ClusterCheck(new RealTruth(servers, topics())).result(result -> result);
    }

    @Override
    protected void forgetLosses() {
        servers.ofAnyAcks().beginTest();
    }

    @Override
    protected void closeNodes() {
        admin().close();
        trustStore.ifPresent(TrustStoreFile::close);
        servers.close();
    }
}
