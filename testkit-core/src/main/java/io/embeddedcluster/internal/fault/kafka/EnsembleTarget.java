package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.fault.ActiveFaults;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Aims the faults of a schedule at ZooKeeper servers without brokers. */
final class EnsembleTarget extends KafkaTarget {

    EnsembleTarget(KafkaNodes nodes, KafkaEngine engine, ActiveFaults active, KafkaFaults faults) {
        super(nodes, engine, active, faults);
    }

    @Override
    protected boolean has(FaultKind kind) {
        return kind != FaultKind.KILL_CONTROLLER;
    }

    @Override
    protected Optional<ClusterNode> aim(FaultKind kind, ClusterNode drawn, RandomGenerator random) {
        return kind == FaultKind.KILL_LEADER || kind == FaultKind.KILL_QUORUM_LEADER
                ? quorumLeader()
                : Optional.of(drawn);
    }

    @Override
    public boolean hasRecovered() {
        return super.hasRecovered()
                && quorumLeader().isPresent()
                && kafka.quorum().stream().noneMatch(node -> node.role() == QuorumNodeControl.Role.LOOKING);
    }
}
