package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.GroupFaults;
import io.embeddedcluster.internal.engine.Disturbance;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import java.util.Optional;

/** Disturbs one consumer group. */
record KafkaGroupFaults(KafkaEngine engine, ActiveFaults active, String groupId) implements GroupFaults {

    private CoordinatorFaults coordinator() {
        active.require(KafkaCapability.COORDINATOR_FAULTS, "a fault of group " + groupId);
        return engine.coordinatorFaults();
    }

    @Override
    public void expel(String memberId) {
        if (!tryToExpel(memberId)) {
            throw new IllegalStateException("group " + groupId + " has no member " + memberId
                    + " (expected: an id from cluster.group(id).members())");
        }
    }

    /** {@return whether the group had this member} */
    boolean tryToExpel(String memberId) {
        boolean isExpelled = coordinator().expel(groupId, memberId::equals);
        if (isExpelled) {
            engine.record("member-expel", "group=" + groupId + " member=" + memberId);
        }
        return isExpelled;
    }

    @Override
    public void expelAll() {
        if (!coordinator().expel(groupId, memberId -> true)) {
            throw new IllegalStateException("group " + groupId
                    + " has no members (expected: a wait such as cluster.await().group(id).hasMembers(1))");
        }
        engine.record("member-expel", "group=" + groupId);
    }

    @Override
    public Fault addMember() {
        return tryToAddMember()
                .orElseThrow(() -> new IllegalStateException("group " + groupId
                        + " cannot get another member (expected: a group with members that are plain consumers)"));
    }

    /** {@return the fault; empty unless the members of the group are plain consumers} */
    Optional<Fault> tryToAddMember() {
        return coordinator()
                .addMember(groupId)
                .map(leaving -> active.add("another member in group " + groupId, Disturbance.of(() -> 1, leaving)));
    }
}
