package io.embeddedcluster.redis.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.redis.internal.command.ScanOptions;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Injects faults into Redis servers. Threading: any thread but an event loop. */
public final class ServerFaults extends FaultInjector {

    /** How far a schedule or a fault keeps a replica behind. */
    static final Duration LAG = Duration.ofSeconds(1);

    private final Operator operator;
    private final ActiveFaults active;

    /** The servers and the sentinels. */
    final Supplier<List<ClusterNode>> nodes;

    /** Makes the faults of running servers. */
    public ServerFaults(ServersEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes) {
        super(engine, active, nodes);
        this.operator =
                new Operator(engine, () -> nodes.get().subList(0, engine.plan().serverCount()));
        this.nodes = nodes;
        this.active = active;
    }

    /**
     * Begins to move a slot.
     *
     * @param firstKeys move at once; if the list is empty, half of the keys move
     */
    public Fault moveSlot(int slot, FaultTarget target, List<Bytes> firstKeys) {
        ClusterNode master = node(target);
        if (!operator.engine().isCluster()) {
            throw new IllegalStateException("the servers have no slots to move (expected: a Redis Cluster)");
        }
        if (slot < 0 || slot >= HashSlot.COUNT) {
            throw new IllegalArgumentException("slot: " + slot + " (expected: 0 to " + (HashSlot.COUNT - 1) + ")");
        }
        return active.add(
                "move of slot " + slot + " to " + master.name(), SlotMove.begin(operator, slot, master, firstKeys));
    }

    /** Lets a replica take over from a master. */
    public Fault failOver(FaultTarget master) {
        return active.add("planned failover of " + master.name(), PlannedFailover.begin(operator, node(master)));
    }

    /** Delays everything that a replica gets from its present master. */
    public Fault lagReplica(FaultTarget replica, Duration lag) {
        ClusterNode master = operator.masterOf(node(replica))
                .orElseThrow(() ->
                        new IllegalArgumentException("replica: " + replica.name() + " (expected: a running replica)"));
        return link(master, replica).latency(lag);
    }

    /** Lets the masters evict the keys that match a pattern. */
    public Fault evict(String pattern) {
        operator.engine().requireOpen();
        long count =
                operator.engine().evict(ScanOptions.pattern(Bytes.of(pattern)).or(Bytes.of(pattern)::equals));
        if (count == 0) {
            throw new IllegalStateException("no running master can evict " + pattern
                    + " (expected: an existing key, and a maxmemory-policy that allows its eviction)");
        }
        return active.add("eviction of " + pattern, InjectedFault.of(() -> count, () -> {}));
    }

    private ClusterNode node(FaultTarget target) {
        operator.engine().requireOpen();
        String name = nodeName(target);
        return nodes.get().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Override
    protected SystemAdapter adapter() {
        return new RedisAdapter(operator, this);
    }

    @Override
    protected ChaosTarget newTarget() {
        return new RedisTarget(operator, active, this);
    }
}
