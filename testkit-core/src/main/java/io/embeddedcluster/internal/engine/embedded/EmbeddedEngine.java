package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.PushedMetrics;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.FindingsResult;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Links;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.kafka.ClientListener;
import io.embeddedcluster.internal.engine.kafka.ClientUsers;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.Groups;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.engine.kafka.RecordFaults;
import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.engine.kafka.Topics;
import io.embeddedcluster.internal.engine.kafka.Transactions;
import io.embeddedcluster.internal.engine.kafka.UserAcls;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.judge.check.ClusterCheck;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The engine that runs our own servers in this JVM. It has all capabilities. Threading: any thread but an event loop. */
public final class EmbeddedEngine extends LiveEngine implements KafkaEngine {

    static final Set<Capability> CAPABILITIES = Stream.<Capability>concat(
                    Stream.of(NodeCapability.values()), Stream.of(EngineCapability.values()))
            .collect(Collectors.toUnmodifiableSet());

    private final EmbeddedNodes running;
    private final String clusterName;
    private final List<NodeControl> brokers = new CopyOnWriteArrayList<>();
    private OptionalInt nextBrokerId = OptionalInt.empty();
    private final List<QuorumNodeControl> quorum = new CopyOnWriteArrayList<>();
    private final BrokerTopics topics;
    private final BrokerGroups groups;
    private final BrokerTransactions transactions;
    private final QuorumEnsemble ensemble;
    private final BrokerHistory history;

    /** Makes the engine of a running cluster. */
    public EmbeddedEngine(EmbeddedNodes running, String clusterName) {
        super(running.live());
        this.running = running;
        this.clusterName = clusterName;
        running.brokerIds().forEach(id -> brokers.add(new SlotControl(id, running.broker(id))));
        List<QuorumNodeControl> present = new ArrayList<>();
        for (int id = 1; id <= running.quorum().size(); id++) {
            present.add(new QuorumSlotControl(id, running.quorumNode(id)));
        }
        this.quorum.addAll(present);
        this.topics = new BrokerTopics(running);
        this.groups = new BrokerGroups(running);
        this.transactions = new BrokerTransactions(running);
        this.ensemble = new QuorumEnsemble(running);
        this.history = new BrokerHistory(running);
    }

    @Override
    public String name() {
        return Engines.EMBEDDED;
    }

    @Override
    public String clusterName() {
        return clusterName;
    }

    @Override
    public Set<Capability> capabilities() {
        return CAPABILITIES;
    }

    @Override
    public List<NodeControl> nodes() {
        return Stream.of(brokers.stream(), quorum.stream(), registry().map(Registry::node).stream())
                .<NodeControl>flatMap(some -> some)
                .toList();
    }

    @Override
    public Optional<Registry> registry() {
        return running.registry();
    }

    @Override
    public boolean canHaveRegistry() {
        return !brokers.isEmpty() && RegistryProvider.onClassPath().isPresent();
    }

    /** Starts a schema registry in a cluster that has no registry. Its first write creates its topic. */
    public void addRegistry(Map<String, String> config) {
        running.addRegistry(config);
    }

    @Override
    public RecordTexts recordTexts() {
        return running.recordTexts();
    }

    @Override
    public void renewRegistry() {
        registry().ifPresent(registry -> {
            running.createTopicOfRegistry();
            registry.forget();
        });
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
    public synchronized NodeControl addBroker(Map<String, String> configs) {
        requireRoom("brokers", brokers.size(), ClusterPlan.MAX_BROKERS);
        int id = nextBrokerId.orElse(Collections.max(running.brokerIds()) + 1);
        nextBrokerId = OptionalInt.empty();
        running.settings().add(id, configs, running.brokerIds());
        NodeControl added = new SlotControl(id, running.addBroker(id));
        brokers.add(added);
        return added;
    }

    @Override
    public void configure(int broker, Map<String, String> configs) {
        running.settings().configure(broker, configs);
    }

    @Override
    public void upgrade(int broker, String release) {
        running.settings().upgrade(broker, release);
    }

    @Override
    public boolean hasChangedBrokers() {
        return running.settings().areChanged();
    }

    @Override
    public Map<String, String> racks() {
        return running.settings().racks(brokers, quorum);
    }

    /** Gives the next added broker a free node id of the caller's choice. */
    public synchronized void chooseNextBrokerId(int id) {
        nextBrokerId = OptionalInt.of(id);
    }

    @Override
    public synchronized QuorumNodeControl addQuorumNode() {
        requireRoom("quorum nodes", quorum.size(), ClusterPlan.MAX_QUORUM + ClusterPlan.MAX_OBSERVERS);
        QuorumNodeControl added = new QuorumSlotControl(quorum.size() + 1, running.addQuorumNode());
        quorum.add(added);
        return added;
    }

    private static void requireRoom(String what, int present, int most) {
        if (present >= most) {
            throw new IllegalStateException("there are " + present + " " + what + ", and a cluster cannot have more");
        }
    }

    @Override
    public boolean isQuorumOutside() {
        return running.isQuorumOutside();
    }

    @Override
    public String quorumConnectString() {
        return running.quorumConnectString();
    }

    @Override
    public Optional<TrustedCertificate> trustedCertificate() {
        return running.trustStore().map(TrustStoreFile::certificate);
    }

    @Override
    public Map<String, String> zooKeeperSettings() {
        if (!running.quorumTakesTls()) {
            return Map.of();
        }
        TrustedCertificate certificate = trustedCertificate().orElseThrow();
        return Map.of(
                "zookeeper.client.secure", "true",
                "zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty",
                "zookeeper.ssl.trustStore.location", certificate.path(),
                "zookeeper.ssl.trustStore.password", certificate.password(),
                "zookeeper.ssl.trustStore.type", certificate.type());
    }

    @Override
    public Map<String, String> clientSettings() {
        return running.access().clientSettings();
    }

    @Override
    public Optional<ClientUsers> users() {
        return running.access().ifAnyUsers();
    }

    @Override
    public List<ClientListener> listeners() {
        List<ClientListener> listeners = new ArrayList<>();
        for (String protocol : running.access().access().listeners()) {
            BrokerAccess access = running.access().over(protocol);
            listeners.add(new ClientListener(
                    protocol, running.brokerAddresses(listeners.size()), access.clientSettings(), access.ifAnyUsers()));
        }
        return listeners;
    }

    @Override
    public Optional<UserAcls> acls() {
        return running.hasAuthorizer() ? Optional.of(new BrokerAcls(running)) : Optional.empty();
    }

    @Override
    public Topics topics() {
        return topics;
    }

    @Override
    public Map<Place, MessageCounts> messageCounts() {
        return topics().metadata()
                .map(new TopicCounts(new BrokerLogs(running), groups())::of)
                .orElse(Map.of());
    }

    @Override
    public boolean deleteOldMessages() {
        return topics().metadata()
                .filter(metadata -> new BrokerRecords(running, metadata).deleteAll())
                .isPresent();
    }

    @Override
    public Optional<RecordFaults> recordFaults() {
        return topics().metadata().map(metadata -> new BrokerRecords(running, metadata));
    }

    @Override
    public Optional<Map<Place, List<String>>> values() {
        return isClosed() ? Optional.empty() : new EnsembleQuestions(running).values();
    }

    @Override
    public Groups groups() {
        return groups;
    }

    @Override
    public List<PushedMetrics> pushedMetrics() {
        return running.brokers().stream()
                .flatMap(broker ->
                        broker
                                .ask(
                                        "show the metrics of clients",
                                        program ->
                                                program.node().receivedMetrics().all())
                                .stream())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(PushedMetrics::receivedAt))
                .toList();
    }

    @Override
    public Transactions transactions() {
        return transactions;
    }

    @Override
    public Ensemble ensemble() {
        return ensemble;
    }

    @Override
    public Links links() {
        return new LatencyWarningLinks(running);
    }

    @Override
    public CheckResult check() {
        return new ClusterCheck(RunningTruth.of(running))
                .result(result -> history.isRecording()
                        ? FindingsResult.add(result, history.findingsOfCheck(), "Kafka")
                        : result);
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public Optional<MessageSources> sources() {
        return brokers().isEmpty() ? Optional.empty() : Optional.of(history);
    }

    @Override
    public InjectedFault keepMetadata(Set<String> brokerNames, Predicate<String> clientIds) {
        StaleMetadata fault = new StaleMetadata(clientIds);
        running.brokers().stream()
                .filter(broker -> brokerNames.contains(broker.name().value()))
                .forEach(fault::begin);
        return fault;
    }

    @Override
    public InjectedFault plant(BrokerBug bug, String description) {
        return running.bugs()
                .plant(
                        bug,
                        () -> running.live()
                                .journal()
                                .record("cluster", new FaultStep.Firing(description, description)));
    }

    @Override
    protected void closeNodes() {
        running.close();
    }

    @Override
    public CoordinatorFaults coordinatorFaults() {
        return new BrokerCoordinatorFaults(groups, transactions);
    }
}
