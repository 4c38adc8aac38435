package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.fault.ZoneHandle;
import io.embeddedcluster.internal.fault.kafka.KafkaFaults;
import io.embeddedcluster.internal.fault.kafka.KafkaNodes;
import io.embeddedcluster.world.ClusterStateException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The handles of the nodes of one cluster. A test can add nodes. Threading: any thread but an event loop. */
final class ClusterNodes implements KafkaNodes {

    private final Cluster cluster;
    private final KafkaEngine engine;
    private final List<Broker> brokers = new CopyOnWriteArrayList<>();
    private final List<QuorumNode> quorum = new CopyOnWriteArrayList<>();
    private final Map<String, Zone> zones = new ConcurrentHashMap<>();

    ClusterNodes(Cluster cluster, KafkaEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
        engine.brokers().forEach(this::add);
        engine.quorum().forEach(this::add);
    }

    private Broker add(NodeControl control) {
        Broker broker = new BrokerHandle(engine, control, this);
        brokers.add(broker);
        return broker;
    }

    private QuorumNode add(QuorumNodeControl control) {
        QuorumNode node = new QuorumNodeHandle(engine, control);
        quorum.add(node);
        return node;
    }

    @Override
    public List<Broker> brokers() {
        return List.copyOf(brokers);
    }

    @Override
    public List<QuorumNode> quorum() {
        return List.copyOf(quorum);
    }

    @Override
    public Optional<SchemaRegistry> registry() {
        return engine.registry().map(registry -> new RegistryHandle(engine, registry));
    }

    @Override
    public List<Zone> zones() {
        return engine.racks().values().stream()
                .distinct()
                .sorted()
                .map(rack -> zones.computeIfAbsent(rack, _ -> new ZoneHandle(rack, () -> nodesIn(rack))))
                .toList();
    }

    private List<ClusterNode> nodesIn(String rack) {
        Map<String, String> racks = engine.racks();
        return all().stream()
                .filter(node -> rack.equals(racks.get(node.name())))
                .toList();
    }

    /** @throws IllegalArgumentException if no node lies in this rack */
    Zone zone(String rack) {
        List<Zone> all = zones();
        return all.stream()
                .filter(zone -> zone.rack().equals(rack))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("zone: " + rack + " (expected: "
                        + (all.isEmpty()
                                ? "a cluster with zones, as with zones = 3"
                                : "one of " + all.stream().map(Zone::rack).toList())
                        + ")"));
    }

    SchemaRegistry requireRegistry() {
        return registry()
                .orElseThrow(() -> new IllegalStateException(
                        "the cluster has no schema registry (expected: schemaRegistry = true)"));
    }

    /**
     * Returns the current leader of the ensemble.
     *
     * @throws IllegalStateException if the quorum is outside of this cluster
     * @throws ClusterStateException if there is no leader
     */
    QuorumNode quorumLeader() {
        requireQuorumRoles();
        int leader = engine.ensemble().leader().orElseThrow(() -> cluster.failure("the ensemble has no leader"));
        return one("quorum node", quorum(), leader);
    }

    ReplicaState quorumState() {
        requireQuorumRoles();
        Ensemble ensemble = engine.ensemble();
        return new ReplicaState(
                "the ensemble",
                () -> ensemble.leader().stream()
                        .mapToObj(leader -> one("quorum node", quorum(), leader).name())
                        .findFirst(),
                () -> new CatchUp(ensemble::positions));
    }

    private void requireQuorumRoles() {
        if (engine.isQuorumOutside()) {
            throw new IllegalStateException("the quorum " + engine.quorumConnectString()
                    + " is outside of this cluster, and who leads it is not known here (expected: a cluster with quorum"
                    + " nodes of its own; ask those servers, as by the four letters srvr)");
        }
        engine.requireOpen(EngineCapability.QUORUM_ROLES, "the leader of the ensemble");
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
        cluster.await().until(what, condition);
    }

    /** Starts quorum nodes before brokers, because brokers are their clients. Then waits until the brokers are registered and in sync. */
    @Override
    public void restart(List<? extends ClusterNode> absent) {
        List<Broker> started =
                cluster.brokers().stream().filter(absent::contains).toList();
        Stream.concat(cluster.quorum().stream().filter(absent::contains), started.stream())
                .filter(node -> !node.isRunning())
                .forEach(ClusterNode::start);
        registry().filter(absent::contains).filter(node -> !node.isRunning()).ifPresent(ClusterNode::start);
        started.forEach(cluster.await()::registered);
        if (!started.isEmpty()) {
            awaitInSync(started);
        }
    }

    /** Restarts one broker after the other. As an operator does, it stops the first broker only when all replicas are in sync. */
    void roll(Consumer<Broker> restart) {
        KafkaFaults.requireBrokers(engine);
        engine.requireOpen(NodeCapability.RESTART, "a rolling restart");
        List<Broker> all = brokers();
        List<Broker> absent = all.stream()
                .filter(broker -> !broker.isRunning() || broker.isPaused())
                .toList();
        if (!absent.isEmpty()) {
            throw new IllegalStateException(
                    "down or paused: " + absent + " (expected: all brokers run before a rolling restart)");
        }
        awaitInSync(all);
        all.forEach(restart);
    }

    /** Later records do not count, because followers are always a little behind while a producer writes. */
    private void awaitInSync(List<Broker> awaited) {
        Map<String, Map<Integer, Long>> ends = new HashMap<>();
        await(
                awaited + " are in sync",
                () -> cluster.topics().stream().allMatch(topic -> {
                    Map<Integer, Long> ofTopic = ends.computeIfAbsent(topic.name(), _ -> new HashMap<>());
                    return topic.partitions().stream().allMatch(partition -> hasRecovered(partition, ofTopic));
                }));
    }

    /** Other brokers may stay down. Then the partition can lack a leader, and only its running replicas can be in sync. */
    private static boolean hasRecovered(PartitionView partition, Map<Integer, Long> ends) {
        List<Integer> running = partition.replicas().stream()
                .filter(ReplicaView::isRunning)
                .map(ReplicaView::broker)
                .toList();
        return running.size() == partition.replicas().size()
                ? TopicAwait.hasWhatThereWas(partition, ends)
                : partition.leader().isEmpty() || partition.isr().containsAll(running);
    }

    /** @throws ClusterStateException if the broker does not serve in time */
    synchronized Broker addBroker(Map<String, String> configs, Supplier<String> description) {
        KafkaFaults.requireBrokers(engine);
        engine.requireOpen(EngineCapability.ADD_BROKER, "a new broker");
        return add(started(() -> engine.addBroker(configs), description));
    }

    /** @throws ClusterStateException if the node does not serve in time */
    synchronized QuorumNode addQuorumNode(Supplier<String> description) {
        return add(started(engine::addQuorumNode, description));
    }

    private static <C> C started(Supplier<C> start, Supplier<String> description) {
        try {
            return start.get();
        } catch (EngineException e) {
            throw new ClusterStateException(e.getMessage() + "\n" + description.get(), e);
        }
    }

    /** @throws IllegalArgumentException if no node has this id */
    static <T extends ClusterNode> T one(String kind, List<T> all, int id) {
        return all.stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(kind + ": " + id + " (expected: "
                        + ids(all.stream().map(ClusterNode::id).toList()) + ")"));
    }

    private static String ids(List<Integer> ids) {
        if (ids.isEmpty()) {
            return "no id, because the cluster has no such node";
        }
        int first = ids.get(0);
        int last = ids.get(ids.size() - 1);
        return last - first == ids.size() - 1 ? first + " to " + last : "one of " + ids;
    }
}
