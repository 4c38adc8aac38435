package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.GroupFaults;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import java.util.Optional;

/** Disturbs one group. */
record KafkaGroupFaults(KafkaEngine engine, ActiveFaults active, String groupId) implements GroupFaults {

    private CoordinatorFaults coordinator() {
        active.require(EngineCapability.COORDINATOR_FAULTS, "a fault of group " + groupId);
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
        if (!tryToExpelAll()) {
            throw new IllegalStateException("group " + groupId
                    + " has no members (expected: a wait such as cluster.await().group(id).hasMembers(1))");
        }
    }

    /** {@return whether the group had members} */
    boolean tryToExpelAll() {
        boolean areExpelled = coordinator().expel(groupId, memberId -> true);
        if (areExpelled) {
            engine.record("member-expel", "group=" + groupId);
        }
        return areExpelled;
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
                .map(leaving -> active.add("another member in group " + groupId, InjectedFault.of(() -> 1, leaving)));
    }

    @Override
    public void endLocks() {
        active.require(EngineCapability.SHARE_LOCKS, "ending the locks of group " + groupId);
        if (!coordinator().endLocks(groupId, memberId -> true)) {
            throw new IllegalStateException(
                    "no member of group " + groupId
                            + " holds a record (expected: a share group that has locks, as cluster.shareGroup(id).locks() shows)");
        }
        engine.record("locks-end", "group=" + groupId);
    }
}
