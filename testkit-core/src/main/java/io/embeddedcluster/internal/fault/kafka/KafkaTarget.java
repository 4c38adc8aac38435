package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The part of a schedule that is the same for brokers and for an ensemble without brokers. */
abstract class KafkaTarget extends ChaosTarget {

    final KafkaNodes nodes;
    final KafkaEngine kafka;

    KafkaTarget(KafkaNodes nodes, KafkaEngine engine, ActiveFaults active, KafkaFaults faults) {
        super(engine, active, faults, nodes::all);
        this.nodes = nodes;
        this.kafka = engine;
    }

    @Override
    protected final List<Capability> needs(ApplicationFault kind) {
        return switch (kind) {
            case ANY, EXPEL_MEMBER, ADD_MEMBER, TIME_OUT_TRANSACTION, FENCE_PRODUCER ->
                kafka.brokers().isEmpty() ? super.needs(kind) : List.of(EngineCapability.COORDINATOR_FAULTS);
            case EXPIRE_SESSION -> List.of(EngineCapability.SESSION_FAULTS);
            default -> super.needs(kind);
        };
    }

    @Override
    protected final void awaitRecovery() {
        nodes.await("all nodes run, and all replicas are in sync", this::hasRecovered);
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
