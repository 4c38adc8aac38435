package io.embeddedcluster.jms.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.jms.internal.engine.JmsEngine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Injects faults into the nodes of JMS brokers, and aims the faults of schedules. Threading: any thread but an event loop. */
public final class BrokerFaults extends FaultInjector {

    /** A broker that waits has no clients, so these faults would do nothing there. */
    private static final Set<FaultKind> OF_CLIENTS =
            Set.of(FaultKind.RESET, FaultKind.REFUSE, FaultKind.LOSE_ANSWERS, FaultKind.LAG);

    private final JmsEngine engine;
    private final ActiveFaults active;
    private final Supplier<List<ClusterNode>> nodes;

    /** Makes the faults of running nodes. */
    public BrokerFaults(JmsEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes) {
        super(engine, active, nodes);
        this.engine = engine;
        this.active = active;
        this.nodes = nodes;
    }

    private List<ClusterNode> brokers() {
        return nodes.get().subList(0, engine.plan().brokerCount());
    }

    @Override
    protected SystemAdapter adapter() {
        return new JmsAdapter(engine, this::brokers);
    }

    @Override
    protected ChaosTarget newTarget() {
        return new ChaosTarget(engine, active, this, nodes) {
            @Override
            protected List<ClusterNode> candidates() {
                return brokers();
            }

            @Override
            protected Optional<ClusterNode> aim(FaultKind kind, ClusterNode drawn, RandomGenerator random) {
                return super.aim(OF_CLIENTS.contains(kind) ? FaultKind.KILL_LEADER : kind, drawn, random);
            }
        };
    }
}
