package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.spill.MappedFiles;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.config.FailoverRules;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.event.FailoverEvent;
import io.embeddedcluster.rocketmq.internal.node.BrokerNode;
import io.embeddedcluster.rocketmq.internal.node.NameServerNode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs our own name servers and brokers. Threading: any thread but an event loop. */
public final class RocketMqEngine extends LiveEngine {

    private static final Log LOG = Log.of(RocketMqEngine.class);

    /** Name servers need little space, and must go on if this space is full. */
    private final DiskSpace ofBrokers = new DiskSpace(
            HeapShare.ofAllNodes(),
            reason -> LOG.warn("the brokers refuse sends, because {} (expected: less data, or a larger -Xmx)", reason),
            MappedFiles.OF_JVM);

    private final LiveNodes live;
    private final ClusterPlan plan;
    private final RocketMqHistory history;
    private final ClientTraces clients;
    private final List<NodeSlot<NameServerNode>> nameServers = new ArrayList<>();
    private final List<NodeSlot<BrokerNode>> brokers = new ArrayList<>();
    private final List<NodeControl> nodes = new ArrayList<>();

    /** The last election that a broker of each group has followed. A master of an older epoch only believes that it leads. */
    private final Map<String, Integer> epochs = new ConcurrentHashMap<>();

    /**
     * Starts the nodes, and returns when all name servers have the routes and all slaves are in sync.
     *
     * @param seed of all random numbers; 0 for a random seed
     */
    public RocketMqEngine(ClusterPlan plan, long seed, FailoverRules rules) {
        this(new LiveNodes(LiveNodes.seedFor(seed)), plan);
        try {
            plan.layout().nameServers().forEach(name -> nameServers.add(add(name, rules, NameServerNode::new)));
            plan.layout().brokers().forEach(name -> brokers.add(add(name, rules, BrokerNode::new)));
            live.slots().forEach(NodeSlot::start);
            live.await("each group has a master with a route", this::hasRecovered);
        } catch (RuntimeException failure) {
            closeNodes();
            throw failure;
        }
        live.markUp();
    }

    private RocketMqEngine(LiveNodes live, ClusterPlan plan) {
        super(live);
        this.live = live;
        this.plan = plan;
        this.history = new RocketMqHistory(this);
        this.clients = new ClientTraces(plan.layout());
    }

    private <P extends NodeProgram> NodeSlot<P> add(
            NodeName name, FailoverRules rules, BiFunction<Host, NodeSetup, P> program) {
        NodeSetup setup = new NodeSetup(
                plan.layout(),
                plan.config(),
                plan.topics(),
                this::observe,
                reason -> live.slot(name.value()).endNow(false, reason),
                rules);
        DiskPolicy disk = plan.layout().nameServers().contains(name)
                ? new DiskPolicy(DiskSpace.unlimited(), true)
                : new DiskPolicy(ofBrokers, false);
        NodeSlot<P> slot = live.add(name, nodes.isEmpty() ? plan.port() : 0, disk, host -> program.apply(host, setup));
        nodes.add(new SlotControl(nodes.size() + 1, slot));
        return slot;
    }

    private void observe(NodeName node, ClusterEvent event) {
        if (event instanceof FailoverEvent.BecameMaster election) {
            epochs.merge(election.group(), election.epoch(), Math::max);
        }
        history.observe(node, event);
        clients.observe(node, event);
    }

    /** {@return the cluster that the test has asked for} */
    public ClusterPlan plan() {
        return plan;
    }

    /** {@return what the clients have last asked and learned} */
    public ClientTraces clients() {
        return clients;
    }

    /** {@return the answer of each running name server} */
    public <T> List<T> askNameServers(Function<NameServerNode, T> question) {
        return askAll(nameServers, question);
    }

    /** {@return the answer of each running broker} */
    public <T> List<T> askBrokers(Function<BrokerNode, T> question) {
        return askAll(brokers, question);
    }

    private static <P extends NodeProgram, T> List<T> askAll(List<NodeSlot<P>> slots, Function<P, T> question) {
        return slots.stream()
                .flatMap(slot -> slot.ask("ask " + slot.name(), question).stream())
                .toList();
    }

    /** {@return the answer of the master of each group; empty if a group has no master at present} */
    public <T> Optional<List<T>> askMasters(Function<BrokerNode, T> question) {
        List<String> groups = plan.layout().groups();
        return Optional.of(groups.stream()
                        .flatMap(group -> askMaster(group, question).stream())
                        .toList())
                .filter(answers -> answers.size() == groups.size());
    }

    private <T> Optional<T> askMaster(String group, Function<BrokerNode, T> question) {
        return askBrokers(node -> Optional.of(node)
                        .filter(any -> isMaster(node.broker(), group))
                        .map(question))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    private boolean isMaster(Broker broker, String group) {
        return broker.group().equals(group)
                && broker.replication().isMaster()
                && broker.replication().epoch() == epochs.getOrDefault(group, 0);
    }

    /**
     * Asks the master of a group, and waits for an election if necessary.
     *
     * @throws EngineException if the group gets no master in time
     */
    public <T> T awaitMaster(String group, Function<BrokerNode, T> question) {
        requireGroup(group);
        Supplier<Optional<T>> once = () -> {
            requireOpen();
            return askMaster(group, question);
        };
        return Polling.ask(group + " has a master", waitLimit(), once, Optional::isPresent)
                .orElseThrow(() -> new EngineException(group + " has no master (expected: "
                        + (plan.layout().hasController()
                                ? "a running broker of its sync set, which reaches most name servers)"
                                : plan.layout().replicasPerGroup() > 1
                                        ? "its first broker runs)"
                                        : "its broker runs)")));
    }

    private void requireGroup(String group) {
        if (!plan.layout().groups().contains(group)) {
            throw new IllegalArgumentException(
                    "group: " + group + " (expected: one of " + plan.layout().groups() + ")");
        }
    }

    /** {@return the master and the slaves of a group} */
    public ReplicaState replicaState(String group) {
        requireGroup(group);
        return new ReplicaState("group " + group, () -> masterOf(group), () -> new CatchUp(() -> positions(group)));
    }

    private Optional<String> masterOf(String group) {
        return askMaster(group, node -> node.broker().host().name().value());
    }

    private Optional<CatchUp.Positions> positions(String group) {
        Optional<Long> ofMaster = askMaster(group, node -> node.broker().store().endOffset());
        List<Long> ends = askBrokers(node -> Optional.of(node.broker())
                        .filter(broker -> broker.group().equals(group) && isSettled(node))
                        .map(broker -> broker.store().endOffset()))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        return ofMaster.filter(any -> ends.size() == plan.layout().replicasPerGroup())
                .map(end -> new CatchUp.Positions(end, ends));
    }

    private boolean isSettled(BrokerNode node) {
        return node.isSettled()
                && node.broker().replication().epoch()
                        == epochs.getOrDefault(node.broker().group(), 0);
    }

    /** {@return the answer of the master of each group} It waits and throws as {@link #awaitMaster} does. */
    public <T> List<T> awaitMasters(Function<BrokerNode, T> question) {
        return plan.layout().groups().stream()
                .map(group -> awaitMaster(group, question))
                .toList();
    }

    @Override
    public String name() {
        return "RocketMQ";
    }

    @Override
    public List<NodeControl> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.copyOf(EnumSet.complementOf(EnumSet.of(NodeCapability.CERTIFICATE_FAULTS)));
    }

    @Override
    public List<String> leaders() {
        return plan.layout().groups().stream()
                .flatMap(group -> masterOf(group).stream())
                .toList();
    }

    @Override
    public boolean hasRecovered() {
        Optional<List<NodeName>> masters =
                askMasters(node -> node.broker().host().name());
        return masters.isPresent()
                && !askBrokers(this::isSettled).contains(false)
                && !askNameServers(node -> node.masters().containsAll(masters.get()))
                        .contains(false)
                && (!plan.layout().hasController()
                        || askNameServers(NameServerNode::elects).contains(true));
    }

    @Override
    public CheckResult check() {
        return history.checkMessages();
    }

    @Override
    protected void forgetOwnFindings() {
        history.forgetFindings();
    }

    @Override
    public boolean hasHistory() {
        return true;
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public Optional<MessageSources> sources() {
        return Optional.of(history);
    }

    @Override
    protected void closeNodes() {
        try (history) {
            live.close();
        }
    }

    @Override
    public boolean deleteOldMessages() {
        return false;
    }
}
