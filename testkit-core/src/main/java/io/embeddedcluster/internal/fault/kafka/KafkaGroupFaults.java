package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.GroupFaults;
import io.embeddedcluster.internal.engine.Disturbance;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;

/** Disturbs one consumer group. */
record KafkaGroupFaults(KafkaEngine engine, ActiveFaults active, String groupId) implements GroupFaults {

    private CoordinatorFaults coordinator() {
        active.require(KafkaCapability.COORDINATOR_FAULTS, "a fault of group " + groupId);
        return engine.coordinatorFaults();
    }

    @Override
    public void expel(String memberId) {
        if (!coordinator().expel(groupId, memberId::equals)) {
            throw new IllegalStateException("group " + groupId + " has no member " + memberId
                    + " (expected: an id from cluster.group(id).members())");
        }
        engine.record("member-expel", "group=" + groupId + " member=" + memberId);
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
        Runnable leaving = coordinator()
                .addMember(groupId)
                .orElseThrow(() -> new IllegalStateException("group " + groupId
                        + " cannot get another member (expected: a group with members that are plain consumers)"));
        return active.add("another member in group " + groupId, Disturbance.of(() -> 1, leaving));
    }
}
