package io.embeddedcluster.redis.internal.catalog;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.ScheduledFault;
import io.embeddedcluster.internal.fault.ScheduledFault.Begun;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Aims the faults for applications at the masters that have keys, because the application works there. */
final class RedisTarget extends ChaosTarget {

    private final Operator operator;
    private final ServerFaults servers;

    RedisTarget(Operator operator, ActiveFaults active, ServerFaults faults) {
        super(operator.engine(), active, faults, faults.nodes);
        this.operator = operator;
        this.servers = faults;
    }

    /** A sentinel rarely writes to its disk, and clients rarely ask it. So these faults go to the master. */
    @Override
    protected Optional<ClusterNode> aim(FaultKind kind, ClusterNode drawn, RandomGenerator random) {
        boolean needsServer =
                kind == FaultKind.CRASH_AT_WRITE || kind == FaultKind.SLOW_DISK || kind == FaultKind.LOSE_ANSWERS;
        return super.aim(
                needsServer && !operator.nodes().get().contains(drawn) ? FaultKind.KILL_LEADER : kind, drawn, random);
    }

    @Override
    protected Map<ApplicationFault, ScheduledFault> ownScheduledFaults() {
        Map<ApplicationFault, ScheduledFault> all = new EnumMap<>(ApplicationFault.class);
        if (operator.plan().masterCount() > 1) {
            all.put(ApplicationFault.MOVE_SLOT, new ScheduledFault("a slot with a key", List.of(), this::moveSlot));
        }
        if (operator.plan().hasReplicas()) {
            String subject = "a master with a replica";
            all.put(ApplicationFault.FAIL_OVER, new ScheduledFault(subject, List.of(), this::failOver));
            all.put(
                    ApplicationFault.LAG_REPLICA,
                    new ScheduledFault(subject, List.of(NodeCapability.LINK_FAULTS), this::lagReplica));
        }
        return all;
    }

    private Optional<Begun> moveSlot(RandomGenerator random) {
        List<Bytes> keys = operator.masters().stream()
                .flatMap(master -> operator.someKeys(master).stream())
                .toList();
        return ScheduledFault.oneOf(keys, random)
                .map(HashSlot::of)
                .filter(slot -> !SlotMove.isMoving(operator, slot))
                .flatMap(slot -> ScheduledFault.oneOf(SlotMove.targets(operator, slot), random)
                        .map(target -> Begun.lasting(
                                "slot " + slot + " to " + target.name(), servers.moveSlot(slot, target, List.of()))));
    }

    private Optional<Begun> failOver(RandomGenerator random) {
        return masterWithReplica(random).map(master -> Begun.lasting(master.name(), servers.failOver(master)));
    }

    private Optional<Begun> lagReplica(RandomGenerator random) {
        return masterWithReplica(random)
                .flatMap(master -> ScheduledFault.oneOf(operator.replicasOf(master), random))
                .map(replica -> Begun.lasting(replica.name(), servers.lagReplica(replica, ServerFaults.LAG)));
    }

    private Optional<ClusterNode> masterWithReplica(RandomGenerator random) {
        List<ClusterNode> masters = operator.masters().stream()
                .filter(master -> !operator.replicasOf(master).isEmpty())
                .toList();
        List<ClusterNode> withKeys = masters.stream()
                .filter(master -> !operator.someKeys(master).isEmpty())
                .toList();
        return ScheduledFault.oneOf(withKeys.isEmpty() ? masters : withKeys, random);
    }
}
