package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.ScheduledFault;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/** The part of a schedule that is the same for brokers and for an ensemble without brokers. */
abstract class KafkaTarget extends ChaosTarget {

    final KafkaNodes nodes;
    final KafkaEngine kafka;
    private final CoordinatorFaultTypes ofCoordinators;

    KafkaTarget(KafkaNodes nodes, KafkaEngine engine, ActiveFaults active, KafkaFaults faults) {
        super(engine, active, faults, nodes::all);
        this.nodes = nodes;
        this.kafka = engine;
        this.ofCoordinators = faults.ofCoordinators();
    }

    @Override
    protected final Map<ApplicationFault, ScheduledFault> ownScheduledFaults() {
        Map<ApplicationFault, ScheduledFault> all = new EnumMap<>(ApplicationFault.class);
        all.put(ApplicationFault.EXPIRE_SESSION, SessionFaultTypes.scheduled(kafka));
        if (!kafka.brokers().isEmpty()) {
            all.putAll(ofCoordinators.scheduled());
        }
        return all;
    }

    @Override
    protected final void awaitRecovery() {
        nodes.await("all nodes run, and all replicas are in sync", this::hasRecovered);
    }

    @Override
    protected final boolean await(String what, Duration limit, BooleanSupplier condition) {
        return nodes.await(what, limit, condition);
    }

    @Override
    public final void restart(List<? extends ClusterNode> absent) {
        nodes.restart(absent);
    }

    final Optional<ClusterNode> quorumLeader() {
        return node(nodes.quorum(), kafka.ensemble().leader());
    }

    static Optional<ClusterNode> node(List<? extends ClusterNode> nodes, OptionalInt id) {
        return nodes.stream()
                .filter(node -> id.equals(OptionalInt.of(node.id())))
                .<ClusterNode>map(node -> node)
                .findFirst();
    }
}
