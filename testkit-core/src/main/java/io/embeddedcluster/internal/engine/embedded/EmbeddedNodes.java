package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.judge.check.AcknowledgementLedger;
import io.embeddedcluster.internal.judge.check.ZxidLedger;
import io.embeddedcluster.internal.judge.recording.QuorumRecorder;
import io.embeddedcluster.internal.judge.recording.Recording;
import io.embeddedcluster.internal.judge.recording.WireRecorder;
import io.embeddedcluster.internal.kafka.BrokerNode;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.BrokerName;
import io.embeddedcluster.internal.oauth.TokenIssuer;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.zookeeper.ServerMode;
import io.embeddedcluster.internal.zookeeper.config.QuorumName;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brokers on an ensemble of quorum nodes. Starts them as a plan says, and keeps them until the cluster is closed.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class EmbeddedNodes {

    private static final Log LOGGER = Log.of(EmbeddedNodes.class);

    private final ClusterPlan plan;
    private final NodeSpecs specs;
    private final LiveNodes live;
    private final Recording recording;
    private final DiskPolicy brokerDisk = DiskPolicies.ofBrokers();
    private final AcknowledgementLedger ledger = new AcknowledgementLedger();
    private final ZxidLedger zxids = new ZxidLedger();
    private final List<ClusterObserver> observers = List.of(ledger, zxids);
    private final SortedMap<Integer, NodeSlot<BrokerProgram>> brokers = new ConcurrentSkipListMap<>();
    private final List<NodeSlot<QuorumProgram>> quorum = new CopyOnWriteArrayList<>();
    private volatile @Nullable TrustStoreFile trustStore;
    private volatile Optional<TokenIssuer> issuer = Optional.empty();
    private volatile Optional<Registry> registry = Optional.empty();
    private final EnsembleSessions sessions = new EnsembleSessions(quorum);

    private EmbeddedNodes(ClusterPlan plan, long seed) {
        this.plan = plan;
        this.specs = new NodeSpecs(plan, seed); // checks all configs before anything starts
        if (plan.registry().isWanted()) {
            RegistryProvider.find().requireValid(plan.registry().config());
        }
        this.live = new LiveNodes(seed);
        this.recording = new Recording(live.journal()::tick);
    }

    /**
     * Starts a cluster, and returns when it is ready for clients.
     *
     * @throws IllegalArgumentException if a broker or topic config is unknown or not allowed; in this case, nothing has been started
     * @throws EngineException if too few file descriptors are free, a port is taken, a node fails, or the cluster is not ready in time
     */
    public static EmbeddedNodes start(ClusterPlan plan) {
        return plan.brokers() == 0 ? startNodes(plan) : KafkaClientClasses.loadDuring(() -> startNodes(plan));
    }

    private static EmbeddedNodes startNodes(ClusterPlan plan) {
        EmbeddedNodes cluster = new EmbeddedNodes(plan, LiveNodes.seedFor(plan.seed()));
        try {
            cluster.boot();
            return cluster;
        } catch (RuntimeException | Error problem) {
            try {
                cluster.close();
            } catch (RuntimeException whileClosing) {
                problem.addSuppressed(whileClosing);
            }
            throw problem;
        }
    }

    private void boot() {
        int firstLeader = specs.firstLeader();
        if (specs.quorumTakesTls() || plan.access().hasTls()) {
            trustStore = TrustStoreFile.write(live.authority());
        }
        issuer = specs.openIssuer(live);
        for (int id = 1; id <= plan.quorumNodes(); id++) {
            quorum.add(quorumSlot(id));
        }
        for (int id : plan.brokerIds()) {
            brokers.put(id, brokerSlot(id));
        }
        if (specs.quorumTakesTls()) {
            quorum.forEach(node -> node.useTls(0, TlsPolicy.ACCEPTED));
        }
        for (int id : plan.brokerIds()) {
            prepareListeners(id);
        }
        // The first leader stands for election as soon as it starts. The other nodes must be there to vote for it, so
        // they start before it.
        for (int id = 1; id <= quorum.size(); id++) {
            if (id != firstLeader) {
                quorumNode(id).start();
            }
        }
        if (firstLeader > 0) {
            quorumNode(firstLeader).start();
        }
        // All quorum nodes must serve before a client connects. A refused client may wait long before it tries again:
        // ZooKeeper's client waits up to a second.
        live.await(
                "all " + plan.quorumNodes() + " quorum nodes serve",
                () -> quorum.stream().allMatch(EmbeddedNodes::serves));
        brokers.values().forEach(NodeSlot::start);
        if (plan.brokers() > 0) {
            live.await("all " + plan.brokers() + " brokers are registered and one is the controller", this::isComplete);
            new TopicSetup(this).create(plan.topics());
            if (!specs.acls().isEmpty()) {
                new BrokerAcls(this).add(specs.acls());
            }
        }
        if (plan.registry().isWanted()) {
            createTopicOfRegistry();
            addRegistry(plan.registry().config());
        }
        live.markUp();
        LOGGER.info(
                "cluster of {} brokers and {} quorum nodes is up: bootstrap.servers={} quorum.connect={} seed={}",
                plan.brokers(),
                plan.quorumNodes(),
                addresses(brokers.values()),
                quorumConnectString(),
                live.seed());
    }

    void createTopicOfRegistry() {
        createTopic(RegistryProvider.find().topic(brokers.size()));
    }

    /** Starts the schema registry. Its clients wait until it has read its topic. */
    void addRegistry(Map<String, String> config) {
        Registry added = RegistryProvider.find().add(live, plan.name(), config, this::brokerIds);
        registry = Optional.of(added);
        added.node().start();
    }

    RecordTexts recordTexts() {
        return registry.map(Registry::texts).orElse(RecordTexts.PLAIN);
    }

    Optional<Registry> registry() {
        return registry;
    }

    private NodeSlot<BrokerProgram> brokerSlot(int id) {
        return live.add(
                BrokerName.of(plan.name(), id),
                port(plan.brokerPortBase(), id),
                brokerDisk,
                host -> recorded(specs.broker(id, quorum.size(), brokers, host, observers), host));
    }

    private BrokerProgram recorded(BrokerNode broker, Host host) {
        broker.requests()
                .showTo(new WireRecorder(
                        recording,
                        host.name().value(),
                        broker::image,
                        (group, subtopology) -> BrokerGroups.inputs(broker, group, subtopology)));
        return new BrokerProgram(broker);
    }

    /** Gives a broker the ports of the extra listeners, and TLS on each port that needs it. */
    private void prepareListeners(int id) {
        List<String> listeners = plan.access().listeners();
        for (int index = 0; index < listeners.size(); index++) {
            if (index > 0) {
                live.addPort(broker(id), port(plan.brokerPortBase(), id + index * ClusterPlan.LISTENER_PORT_DISTANCE));
            }
            if (plan.access().over(listeners.get(index)).needsTls()) {
                broker(id).useTls(index, specs.brokerTls());
            }
        }
    }

    private NodeSlot<QuorumProgram> quorumSlot(int id) {
        return live.add(
                QuorumName.of(plan.name(), id),
                port(plan.quorumPortBase(), id),
                DiskPolicies.OF_QUORUM,
                host -> new QuorumProgram(specs.quorumServer(id, quorumAddresses(), host, observers, sessions.holds())
                        .showTo(() -> new QuorumRecorder(recording, host.name().value()))));
    }

    private List<String> quorumAddresses() {
        return quorum.stream().map(EmbeddedNodes::address).toList();
    }

    /**
     * Starts one more quorum node, and returns when it serves clients. The node follows the ensemble, but is not a member of it. If the
     * start fails, the node is removed again.
     *
     * @throws IllegalStateException if the quorum is outside or is one standalone node, or the cluster is closed
     * @throws EngineException if the new node does not serve in time
     */
    public synchronized NodeSlot<QuorumProgram> addQuorumNode() {
        if (plan.isQuorumOutside()) {
            throw new IllegalStateException(
                    "the quorum is outside of this cluster, so no node of this cluster can join it");
        }
        if (specs.isStandalone()) {
            throw new IllegalStateException(
                    "the only quorum node is standalone, so no other node can join it (set quorumConfig standaloneEnabled=false)");
        }
        NodeSlot<QuorumProgram> added = quorumSlot(quorum.size() + 1);
        quorum.add(added);
        return startAdded(added, () -> quorum.remove(added), () -> {
            sessions.joins(added);
            if (specs.quorumTakesTls()) {
                added.useTls(0, TlsPolicy.ACCEPTED);
            }
            added.start();
            live.await(added.name() + " follows the ensemble", () -> serves(added) && isFollower(added.name()));
        });
    }

    /**
     * Starts one more broker, and returns when all running brokers know it. If the start fails, the broker is removed again.
     *
     * @throws EngineException if the broker does not start, or is not registered in time
     */
    public synchronized NodeSlot<BrokerProgram> addBroker(int id) {
        NodeSlot<BrokerProgram> added = brokerSlot(id);
        brokers.put(id, added);
        return startAdded(added, () -> brokers.remove(id), () -> {
            prepareListeners(id);
            added.start();
            live.await(
                    added.name() + " is registered",
                    () -> images().stream().allMatch(image -> image.broker(id).isPresent()));
        });
    }

    private <P extends NodeProgram> NodeSlot<P> startAdded(NodeSlot<P> added, Runnable forget, Runnable start) {
        boolean hasStarted = false;
        try {
            start.run();
            hasStarted = true;
        } finally {
            if (!hasStarted) {
                forget.run();
                live.remove(added);
            }
        }
        return added;
    }

    private static boolean serves(NodeSlot<QuorumProgram> node) {
        return node.ask("say whether it serves", program -> program.server().isServing())
                .orElse(false);
    }

    /**
     * Returns whether the leader knows this node as a follower. The node may serve clients earlier than that. Until the leader knows the
     * position of the node, the node does not count for a majority.
     */
    private boolean isFollower(NodeName name) {
        return quorum.stream()
                .anyMatch(slot -> slot.ask(
                                "list its followers",
                                program -> program.server().isFollowedBy(name))
                        .orElse(false));
    }

    /** {@return the addresses of all quorum nodes or of the outside quorum, as {@code host:port} with commas between them} */
    public String quorumConnectString() {
        return plan.isQuorumOutside() ? plan.quorumConnectString() : addresses(quorum);
    }

    /** {@return whether the quorum is outside of this cluster} */
    public boolean isQuorumOutside() {
        return plan.isQuorumOutside();
    }

    private static int port(int base, int id) {
        return base == 0 ? 0 : base + id;
    }

    private static String addresses(Collection<? extends NodeSlot<?>> slots) {
        return String.join(",", slots.stream().map(EmbeddedNodes::address).toList());
    }

    private static String address(NodeSlot<?> slot) {
        return slot.address().getHostString() + ":" + slot.address().getPort();
    }

    /** Returns {@code host:port} of each broker for the listener with this index. A broker that is being added may have no such port yet. */
    List<String> brokerAddresses(int listenerIndex) {
        return brokers.values().stream()
                .flatMap(slot -> slot.addresses().stream().skip(listenerIndex).limit(1))
                .map(address -> address.getHostString() + ":" + address.getPort())
                .toList();
    }

    /** Compares ports, because brokers of another cluster may be registered in an outside quorum with the same ids. */
    private boolean isComplete() {
        List<Integer> ports =
                brokers().stream().map(slot -> slot.address().getPort()).toList();
        return brokers().stream()
                .allMatch(slot -> image(slot)
                        .filter(image -> image.hasController()
                                && image.brokers().values().stream()
                                        .map(BrokerRegistration::port)
                                        .toList()
                                        .equals(ports))
                        .isPresent());
    }

    /**
     * Returns the newest metadata that a broker has: the metadata with the highest zxid. A broker that is cut off soon has older metadata
     * than the others. Empty if no broker answers, or if none has read the metadata since its start.
     */
    public Optional<MetadataImage> image() {
        return datedImages().max(Comparator.comparingLong(DatedImage::zxid)).map(DatedImage::image);
    }

    private Stream<DatedImage> datedImages() {
        return brokers().stream()
                .flatMap(slot -> slot.ask("show its metadata", program -> DatedImage.of(program.node())).stream())
                .filter(dated -> !dated.image().clusterId().isEmpty());
    }

    /** The metadata of a broker, and the zxid of the last change in it. */
    private record DatedImage(MetadataImage image, long zxid) {

        static DatedImage of(BrokerNode broker) {
            return new DatedImage(broker.image(), broker.imageZxid());
        }
    }

    /** {@return the metadata of each broker that answers} */
    public List<MetadataImage> images() {
        return datedImages().map(DatedImage::image).toList();
    }

    /** {@return the metadata of this broker; empty if it does not answer} */
    Optional<MetadataImage> image(NodeSlot<BrokerProgram> slot) {
        return slot.ask("show its metadata", program -> program.node().image());
    }

    /**
     * Returns the slot of a broker.
     *
     * @throws IllegalArgumentException if there is no broker with that id
     */
    public NodeSlot<BrokerProgram> broker(int id) {
        NodeSlot<BrokerProgram> slot = brokers.get(id);
        if (slot == null) {
            throw new IllegalArgumentException("broker " + id + " is not a node of this cluster");
        }
        return slot;
    }

    /** {@return the slots of all brokers, sorted by node id} */
    public List<NodeSlot<BrokerProgram>> brokers() {
        return List.copyOf(brokers.values());
    }

    /** {@return the node ids of all brokers, in order} */
    List<Integer> brokerIds() {
        return List.copyOf(brokers.keySet());
    }

    /** {@return the slot of a quorum node; ids start at 1} */
    public NodeSlot<QuorumProgram> quorumNode(int id) {
        return quorum.get(id - 1);
    }

    /** {@return the slots of all quorum nodes, sorted by node id} */
    public List<NodeSlot<QuorumProgram>> quorum() {
        return quorum;
    }

    /** {@return the sessions of the ensemble} */
    public EnsembleSessions sessions() {
        return sessions;
    }

    /** {@return the node id of the quorum node that leads and serves; empty if there is none} */
    public Optional<Integer> quorumLeaderId() {
        for (int id = 1; id <= quorum.size(); id++) {
            if (quorumNode(id)
                    .ask("show its role", EmbeddedNodes::isServingLeader)
                    .orElse(false)) {
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    private static boolean isServingLeader(QuorumProgram program) {
        return program.server().mode() == ServerMode.LEADER || program.server().mode() == ServerMode.STANDALONE;
    }

    /** {@return the records that brokers have acknowledged to producers with acks=all so far} */
    public AcknowledgementLedger ledger() {
        return ledger;
    }

    /** {@return the promises of the quorum nodes to their clients so far} */
    public ZxidLedger zxids() {
        return zxids;
    }

    BrokerSettings settings() {
        return specs.settings();
    }

    PlantedBugs bugs() {
        return specs.bugs();
    }

    Recording recording() {
        return recording;
    }

    /** {@return the nodes on their machines} */
    LiveNodes live() {
        return live;
    }

    /** {@return the certificate that clients must trust; empty if no node accepts TLS} */
    public Optional<TrustStoreFile> trustStore() {
        return Optional.ofNullable(trustStore);
    }

    /** {@return whether the quorum nodes accept TLS} */
    boolean quorumTakesTls() {
        return specs.quorumTakesTls();
    }

    boolean hasAuthorizer() {
        return specs.hasAuthorizer();
    }

    /** {@return the name under which the brokers know a user, without {@code User:}} */
    String principalName(String user) {
        return specs.principalName(user);
    }

    /** {@return how clients reach the brokers} */
    BrokerAccess access() {
        return specs.access(trustStore(), issuer);
    }

    /** Creates a topic as an administrator does. */
    public void createTopic(ClusterPlan.Topic topic) {
        new TopicSetup(this).create(List.of(topic));
    }

    /**
     * Ends all nodes at once and frees all resources. Idempotent.
     *
     * @throws IllegalStateException if code failed on a thread of the testkit; only the first call throws it
     */
    public void close() {
        TrustStoreFile trusted = trustStore;
        if (trusted != null) {
            trusted.close();
        }
        specs.deleteCertificates();
        if (issuer.isPresent()) {
            issuer.get().close();
        }
        try (recording) {
            live.close();
        }
    }
}
