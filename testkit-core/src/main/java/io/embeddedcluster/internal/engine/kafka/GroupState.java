package io.embeddedcluster.internal.engine.kafka;

import java.util.List;
import java.util.Optional;

/**
 * A group, as its coordinator knows it.
 *
 * @param coordinator node id of the broker that coordinates the group
 * @param protocol {@code classic}, {@code consumer}, {@code streams} or {@code share}
 * @param state Kafka's name of the state, as in {@code Stable}
 * @param epoch the generation of a classic group, else the group epoch
 * @param members the members, in the order in which they joined
 * @param committed the committed offsets, sorted by topic and partition
 */
public record GroupState(
        String groupId,
        int coordinator,
        String protocol,
        String state,
        int epoch,
        List<Member> members,
        List<Committed> committed) {

    /** Copies the lists. */
    public GroupState {
        members = List.copyOf(members);
        committed = List.copyOf(committed);
    }

    /** {@return whether the members share the records of their partitions} */
    public boolean isShareGroup() {
        return protocol.equals("share");
    }

    /** {@return whether each member has its assignment} Kafka calls a share group stable while its first assignment is still empty. */
    public boolean isStable() {
        return state.equals("Stable")
                && !(isShareGroup()
                        && members.stream()
                                .anyMatch(member -> member.assignment().isEmpty()));
    }

    /**
     * A member of a group.
     *
     * @param instanceId {@code group.instance.id} of a static member, else empty
     * @param assignment the partitions that the member reads; empty if only the members know them
     */
    public record Member(
            String memberId,
            Optional<String> instanceId,
            String clientId,
            String host,
            List<AssignedPartition> assignment) {

        /** Copies the list. */
        public Member {
            assignment = List.copyOf(assignment);
        }
    }

    /** A partition that a member reads. */
    public record AssignedPartition(String topic, int partition) {}

    /**
     * The committed offset of a partition.
     *
     * @param offset the next offset that the group reads
     */
    public record Committed(String topic, int partition, long offset) {}
}
