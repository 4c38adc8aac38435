package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.spill.MappedFiles;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.check.RedisChecker;
import io.embeddedcluster.redis.internal.command.HostNames;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.node.ClusterHeap;
import io.embeddedcluster.redis.internal.node.FrozenTopology;
import io.embeddedcluster.redis.internal.node.NodeSetup;
import io.embeddedcluster.redis.internal.node.RedisNode;
import io.embeddedcluster.redis.internal.node.ServerRole;
import io.embeddedcluster.redis.internal.recording.RedisRecording;
import io.embeddedcluster.redis.internal.sentinel.SentinelRules;
import io.embeddedcluster.redis.internal.sentinel.SentinelSeat;
import io.embeddedcluster.redis.internal.slots.ClusterPlan;
import io.embeddedcluster.redis.internal.slots.NodeAddress;
import io.embeddedcluster.redis.internal.slots.SlotOwner;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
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
import java.util.random.RandomGenerator;

/** Runs a Redis server with its replicas and sentinels, or a cluster of servers. */
public final class RedisEngine extends ServersEngine {

    private static final int BUS_PORT_DISTANCE = 10_000;
    private static final int MAX_PORT = 65_535;
    private static final Duration REPLY_LIMIT = Duration.ofSeconds(5);

    private final List<NodeSlot<RedisNode>> slots = new ArrayList<>();
    private final List<NodeSlot<RedisNode>> sentinels = new ArrayList<>();
    private final List<ClusterPlan.Seat> firstSeats = new ArrayList<>();
    private final List<FrozenTopology> frozenTopologies = new ArrayList<>();

    private final WriteLedger ledger = new WriteLedger();
    private final DiskPolicy disks = new DiskPolicy(DiskSpace.sharing(MappedFiles.OF_JVM), false);
    private final ClusterHeap heap;
    private final LiveServers servers;
    private final RedisChecker checker;
    private final RedisRecording recording;
    private final RedisHistory history;

    /** Starts the nodes. Returns when they serve all keys, and the replicas have the data of their masters. */
    public RedisEngine(ServerPlan plan) {
        this(new LiveNodes(LiveNodes.seedFor(plan.seed())), plan);
    }

    private RedisEngine(LiveNodes live, ServerPlan plan) {
        super(live, plan);
        this.heap = new ClusterHeap(plan.serverCount() / Math.max(1, plan.masterCount()));
        this.recording = new RedisRecording(live.journal()::tick);
        this.servers = new LiveServers(live, slots, this::topology);
        this.checker = new RedisChecker(ledger, servers);
        this.history = new RedisHistory(
                this,
                live,
                recording,
                ledger,
                servers,
                new QueueCheck(recording.queues().log(), new LiveQueues(recording.queues(), slots, this::topology)));
        for (int index = 0; index < plan.nodeCount(); index++) {
            (index < plan.serverCount() ? slots : sentinels).add(add(live, index));
        }
        if (plan.isCluster()) {
            ClusterPlan cluster = new ClusterPlan(
                    slots.stream().map(RedisEngine::busAddress).toList(),
                    plan.masterCount(),
                    new RandomStreams(live.seed()).stream("ids"));
            for (int index = 0; index < plan.serverCount(); index++) {
                firstSeats.add(cluster.seat(index));
            }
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

    private NodeSlot<RedisNode> add(LiveNodes live, int index) {
        boolean isServer = index < plan().serverCount();
        AtomicInteger starts = new AtomicInteger();
        frozenTopologies.add(new FrozenTopology());
        NodeSlot<RedisNode> slot = live.add(
                nameOf(index),
                0,
                disks,
                host -> new RedisNode(
                        host,
                        new NodeSetup(
                                new Settings(
                                        isServer
                                                ? config(index)
                                                : Map.of(
                                                        "requirepass",
                                                        plan().sentinels()
                                                                .password()
                                                                .orElse(""))),
                                (address, port) -> find(live, address, port),
                                reason -> live.slots().get(index).endNow(false, reason),
                                ledger,
                                heap,
                                isCluster()
                                        ? Optional.of(seat(live.seed(), index, starts.incrementAndGet()))
                                        : Optional.empty(),
                                frozenTopologies.get(index),
                                recording,
                                isServer ? plan().users() : List.of(),
                                plan().hasSentinels(),
                                isServer ? Optional.empty() : Optional.of(sentinelSeat()))));
        register(slot);
        return slot;
    }

    private Map<String, String> config(int index) {
        Map<String, String> config = new TreeMap<>(plan().config());
        if (isCluster()) {
            config.put("cluster-enabled", "yes");
            config.put("databases", "1"); // observed: a node of a cluster replaces the value of its configuration
        } else if (index > 0) {
            config.put(
                    "replicaof",
                    plan().sentinels().host() + " " + slots.get(0).address().getPort());
        }
        return config;
    }

    private SentinelSeat sentinelSeat() {
        return new SentinelSeat(
                plan().sentinels(), ports(slots), ports(sentinels), plan().operatorLogin(), new SentinelRules());
    }

    private static List<Integer> ports(List<NodeSlot<RedisNode>> some) {
        return some.stream().map(slot -> slot.address().getPort()).toList();
    }

    private void start(LiveNodes live) {
        slots.forEach(NodeSlot::start);
        live.await("all servers have their data", this::areAllReady);
        live.await("all masters know that their replicas have the data", this::areAllReady);
        if (plan().hasSentinels()) {
            sentinels.forEach(NodeSlot::start);
            live.await("the sentinels watch all nodes", this::hasRecovered);
        }
        live.markUp();
    }

    private boolean areAllReady() {
        return slots.stream()
                .allMatch(slot -> slot.ask("say whether it has its data", RedisNode::isReady)
                        .orElse(false));
    }

    /** {@return the node that listens at an address} */
    private static Optional<NodeName> find(LiveNodes live, String host, int port) {
        return live.slots().stream()
                .filter(slot -> slot.address().getPort() == port
                        && (slot.address().getHostString().equals(host) || host.equals(HostNames.NAME)))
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
    public boolean writesToDisks() {
        return "yes".equalsIgnoreCase(plan().config().get("appendonly"));
    }

    @Override
    public long evict(Predicate<Bytes> keys) {
        return slots.stream()
                .mapToLong(
                        slot -> slot.ask("evict keys", node -> node.evict(keys)).orElse(0L))
                .sum();
    }

    @Override
    public Topology topology() {
        return new Topology(
                slots.stream().<Topology.Server>map(OwnServer::new).toList(),
                new Sentinels(
                        sentinels.stream().map(OwnServer::new).toList(),
                        plan().sentinels().masterName()));
    }

    @Override
    public InjectedFault freezeTopology(String node) {
        if (!isCluster()) {
            throw new IllegalStateException(node + " has no topology (expected: a node of a Redis Cluster)");
        }
        int index = slots.stream().map(slot -> slot.name().value()).toList().indexOf(node);
        FrozenTopology.Picture picture = slots.get(index)
                .ask("show its topology", RedisNode::picture)
                .orElseThrow(
                        () -> new IllegalStateException(node + " is down or paused (expected: a node that answers)"));
        FrozenTopology frozen = frozenTopologies.get(index);
        frozen.add(picture);
        return InjectedFault.of(picture::shownCount, () -> frozen.remove(picture));
    }

    @Override
    public Optional<Map<Place, List<String>>> values() {
        return isClosed() ? Optional.empty() : servers.values();
    }

    @Override
    public int endLeases(Predicate<String> addresses) {
        return slots.stream()
                .mapToInt(slot -> slot.ask("let keys expire", node -> node.endLeases(addresses))
                        .orElse(0))
                .sum();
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
    protected void forgetLosses() {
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
        try (history) {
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
