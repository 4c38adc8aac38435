package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Disturbance;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.check.RedisChecker;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.node.FrozenTopology;
import io.embeddedcluster.redis.internal.node.NodeSetup;
import io.embeddedcluster.redis.internal.node.RedisNode;
import io.embeddedcluster.redis.internal.node.ServerRole;
import io.embeddedcluster.redis.internal.recording.RedisRecording;
import io.embeddedcluster.redis.internal.slots.ClusterPlan;
import io.embeddedcluster.redis.internal.slots.NodeAddress;
import io.embeddedcluster.redis.internal.slots.SlotOwner;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Runs a Redis server and its replicas, or a cluster of servers. */
public final class RedisEngine extends ServersEngine {

    private static final int BUS_PORT_DISTANCE = 10_000;
    private static final int MAX_PORT = 65_535;
    private static final Duration REPLY_LIMIT = Duration.ofSeconds(5);

    private final List<NodeSlot<RedisNode>> slots = new ArrayList<>();
    private final List<NodeControl> nodes = new ArrayList<>();
    private final List<ClusterPlan.Seat> firstSeats = new ArrayList<>();
    private final List<FrozenTopology> frozenTopologies = new ArrayList<>();
    private final boolean isCluster;
    private final boolean hasAppendOnlyFile;
    private final WriteLedger ledger = new WriteLedger();
    private final RedisChecker checker;
    private final RedisRecording recording;
    private final RedisHistory history;

    /** @param seed of all random numbers; 0 for a random seed */
    public RedisEngine(long seed) {
        this(seed, 0, Map.of());
    }

    /**
     * Starts a master with replicas, which are the nodes after the first. Returns when they have its data.
     *
     * @param seed of all random numbers; 0 for a random seed
     * @param replicas how many servers copy the first one
     * @param parameters for the configuration of each server, by name
     */
    public RedisEngine(long seed, int replicas, Map<String, String> parameters) {
        this(new LiveNodes(LiveNodes.seedFor(seed)), replicas, parameters);
    }

    private RedisEngine(LiveNodes live, int replicas, Map<String, String> parameters) {
        super(live);
        this.isCluster = false;
        this.hasAppendOnlyFile = "yes".equalsIgnoreCase(parameters.get("appendonly"));
        this.recording = new RedisRecording(live.journal()::tick);
        LiveServers servers = new LiveServers(live, slots);
        this.checker = new RedisChecker(ledger, servers);
        this.history = new RedisHistory(
                live,
                recording,
                ledger,
                servers,
                new QueueCheck(recording.queues().log(), new LiveQueues(recording.queues(), slots, this::topology)));
        for (int index = 0; index <= replicas; index++) {
            Map<String, String> own = new TreeMap<>(parameters);
            if (index > 0) {
                InetSocketAddress master = slots.get(0).address();
                own.put("replicaof", master.getHostString() + " " + master.getPort());
            }
            add(live, own, Optional::empty);
        }
        start(live);
    }

    /**
     * Starts a cluster. Returns when its nodes serve all slots.
     *
     * @param seed of all random numbers; 0 for a random seed
     * @param masters how many of the nodes are masters; 0 if no node knows another one, so that a user can connect them
     * @param count how many nodes there are. Those after the masters are replicas, one for each master in turn
     * @param parameters for the configuration of each server, by name
     */
    public static RedisEngine cluster(long seed, int masters, int count, Map<String, String> parameters) {
        return new RedisEngine(new LiveNodes(LiveNodes.seedFor(seed)), masters, count, parameters);
    }

    private RedisEngine(LiveNodes live, int masters, int count, Map<String, String> parameters) {
        super(live);
        this.isCluster = true;
        this.hasAppendOnlyFile = "yes".equalsIgnoreCase(parameters.get("appendonly"));
        this.recording = new RedisRecording(live.journal()::tick);
        LiveServers servers = new LiveServers(live, slots);
        this.checker = new RedisChecker(ledger, servers);
        this.history = new RedisHistory(
                live,
                recording,
                ledger,
                servers,
                new QueueCheck(recording.queues().log(), new LiveQueues(recording.queues(), slots, this::topology)));
        Map<String, String> own = new TreeMap<>(parameters);
        own.put("cluster-enabled", "yes");
        own.put("databases", "1"); // observed: a node of a cluster replaces the value of its configuration
        for (int i = 0; i < count; i++) {
            int index = i;
            AtomicInteger starts = new AtomicInteger();
            add(live, own, () -> Optional.of(seat(live.seed(), index, starts.incrementAndGet())));
        }
        List<NodeAddress> addresses =
                slots.stream().map(RedisEngine::busAddress).toList();
        ClusterPlan plan = new ClusterPlan(addresses, masters, new RandomStreams(live.seed()).stream("ids"));
        for (int index = 0; index < count; index++) {
            firstSeats.add(plan.seat(index));
        }
        start(live);
    }

    /** A node uses its seat only without data on its disk. After its first start, the disk was wiped, so the node does not know its cluster. */
    private ClusterPlan.Seat seat(long seed, int index, int start) {
        if (start == 1) {
            return firstSeats.get(index);
        }
        RandomGenerator random = new RandomStreams(seed).stream("id " + index + "/" + start);
        return new ClusterPlan(List.of(busAddress(slots.get(index))), 0, random).seat(0);
    }

    /** The nodes do not use the second port, but clients expect to see it at this distance. */
    private static NodeAddress busAddress(NodeSlot<RedisNode> slot) {
        int port = slot.address().getPort();
        int busPort = port + (port + BUS_PORT_DISTANCE < MAX_PORT ? BUS_PORT_DISTANCE : -BUS_PORT_DISTANCE);
        return new NodeAddress(slot.address().getHostString(), port, busPort);
    }

    private void add(LiveNodes live, Map<String, String> parameters, Supplier<Optional<ClusterPlan.Seat>> seat) {
        int index = slots.size();
        frozenTopologies.add(new FrozenTopology());
        slots.add(live.add(
                NodeName.of("redis", index + 1),
                0,
                new DiskPolicy(DiskSpace.unlimited(), false),
                host -> new RedisNode(
                        host,
                        new NodeSetup(
                                new Settings(parameters),
                                this::find,
                                reason -> slots.get(index).endNow(false, reason),
                                ledger,
                                seat.get(),
                                frozenTopologies.get(index),
                                recording))));
        nodes.add(new SlotControl(index + 1, slots.get(index)));
    }

    private void start(LiveNodes live) {
        slots.forEach(NodeSlot::start);
        live.await("all servers have their data", this::areAllReady);
        live.await("all masters know that their replicas have the data", this::areAllReady);
        live.markUp();
    }

    private boolean areAllReady() {
        return slots.stream()
                .allMatch(slot -> slot.ask("say whether it has its data", RedisNode::isReady)
                        .orElse(false));
    }

    /** {@return the node that listens at an address} */
    private Optional<NodeName> find(String host, int port) {
        return slots.stream()
                .filter(slot -> slot.address().getPort() == port
                        && (slot.address().getHostString().equals(host) || host.equals("localhost")))
                .map(NodeSlot::name)
                .findFirst();
    }

    @Override
    public String name() {
        return "embedded";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(NodeCapability.values());
    }

    @Override
    public List<NodeControl> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public boolean writesToDisks() {
        return hasAppendOnlyFile;
    }

    @Override
    public boolean isCluster() {
        return isCluster;
    }

    @Override
    public Topology topology() {
        return new Topology(slots.stream().<Topology.Server>map(OwnServer::new).toList());
    }

    @Override
    public Disturbance freezeTopology(String node) {
        if (!isCluster) {
            throw new IllegalStateException(node + " has no topology (expected: a node of a Redis Cluster)");
        }
        int index = slots.stream().map(slot -> slot.name().value()).toList().indexOf(node);
        FrozenTopology.Picture picture = slots.get(index)
                .ask("show its topology", RedisNode::picture)
                .orElseThrow(
                        () -> new IllegalStateException(node + " is down or paused (expected: a node that answers)"));
        FrozenTopology frozen = frozenTopologies.get(index);
        frozen.add(picture);
        return Disturbance.of(picture::shownCount, () -> frozen.remove(picture));
    }

    @Override
    public void endLeases(Predicate<String> addresses) {
        slots.forEach(slot -> slot.ask("let keys expire", node -> node.endLeases(addresses)));
    }

    @Override
    public Optional<Boolean> isDrained() {
        return recording.queues().names().isEmpty()
                ? Optional.empty()
                : Optional.of(slots.stream()
                        .allMatch(slot -> slot.ask(
                                        "look for jobs",
                                        node -> !node.inspection().mayHaveJobs())
                                .orElse(false)));
    }

    @Override
    public CheckResult check() {
        return checker.check();
    }

    @Override
    public List<LossStory> lostWrites() {
        return checker.lostWrites();
    }

    @Override
    public void forgetEarlierTests() {
        checker.forgetLosses();
    }

    @Override
    public boolean hasHistory() {
        return true;
    }

    @Override
    public Optional<MessageSources> sources() {
        return Optional.of(history.queues());
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    protected void closeNodes() {
        recording.queues().log().close();
        try (recording) {
            super.closeNodes();
        }
    }

    private record OwnServer(NodeSlot<RedisNode> slot) implements Topology.Server {

        @Override
        public Optional<ServerRole> role() {
            return slot.ask("say what it does", RedisNode::role);
        }

        @Override
        public Optional<Reply> run(List<Bytes> request) {
            AtomicReference<Optional<Reply>> reply = new AtomicReference<>(Optional.empty());
            return slot.ask(
                            "run " + request.get(0),
                            node -> node.run(request, answer -> reply.set(Optional.of(answer))))
                    .flatMap(node -> Polling.ask(
                            slot.name() + " has answered",
                            REPLY_LIMIT,
                            () -> Objects.requireNonNull(reply.get()),
                            answer -> answer.isPresent() || !slot.isResponsive()));
        }

        @Override
        public Optional<SlotOwner> ownerOf(int number) {
            return slot.ask("name the owner of slot " + number, node -> node.ownerOf(number, address()))
                    .flatMap(owner -> owner);
        }
    }
}
