package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.rocketmq.internal.engine.RocketMqEngine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Injects faults into name servers and brokers, and aims the faults of schedules. Threading: any thread but an event loop. */
public final class NodeFaults extends FaultInjector {

    /** The key under which instances and programs get the addresses of the name servers. RocketMQ's client has a system property of this name. */
    public static final String NAME_SERVER_KEY = "rocketmq.namesrv.addr";

    /** Only a master gets the messages of clients, so these faults would do little elsewhere. */
    private static final Set<FaultKind> OF_MASTERS =
            Set.of(FaultKind.LOSE_ANSWERS, FaultKind.CRASH_AT_WRITE, FaultKind.SLOW_DISK);

    private final RocketMqEngine engine;
    private final ActiveFaults active;
    private final Supplier<List<ClusterNode>> nodes;

    /** Makes the faults of running nodes. */
    public NodeFaults(RocketMqEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes) {
        super(engine, active, nodes);
        this.engine = engine;
        this.active = active;
        this.nodes = nodes;
    }

    List<ClusterNode> nameServers() {
        return nodes.get().subList(0, engine.plan().layout().nameServerCount());
    }

    List<ClusterNode> brokers() {
        return nodes.get().stream()
                .skip(engine.plan().layout().nameServerCount())
                .toList();
    }

    @Override
    protected SystemAdapter adapter() {
        return new RocketMqAdapter(engine, this);
    }

    @Override
    protected ChaosTarget newTarget() {

        return new ChaosTarget(engine, active, this, nodes) {
            @Override
            protected Optional<ClusterNode> aim(FaultKind kind, ClusterNode drawn, RandomGenerator random) {
                return super.aim(OF_MASTERS.contains(kind) ? FaultKind.KILL_LEADER : kind, drawn, random);
            }
        };
    }
}
