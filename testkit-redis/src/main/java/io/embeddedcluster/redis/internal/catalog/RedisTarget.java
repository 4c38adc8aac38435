package io.embeddedcluster.redis.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Aims the faults of nodes in a schedule. */
final class RedisTarget extends ChaosTarget {

    private final Operator operator;

    RedisTarget(Operator operator, ActiveFaults active, ServerFaults faults) {
        super(operator.engine(), active, faults, faults.nodes);
        this.operator = operator;
    }

    /** A sentinel rarely writes to its disk, and clients rarely ask it. So these faults go to the master. */
    @Override
    protected Optional<ClusterNode> aim(FaultKind kind, ClusterNode drawn, RandomGenerator random) {
        boolean needsServer =
                kind == FaultKind.CRASH_AT_WRITE || kind == FaultKind.SLOW_DISK || kind == FaultKind.LOSE_ANSWERS;
        return super.aim(
                needsServer && !operator.nodes().get().contains(drawn) ? FaultKind.KILL_LEADER : kind, drawn, random);
    }
}
