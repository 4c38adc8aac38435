package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.Fault;

/** Disturbs one group of any protocol. Threading: as {@link ClusterFaults}. */
public interface GroupFaults {

    /**
     * Expels a member at once, as if its session had timed out. The member learns of this with its next heartbeat or commit.
     *
     * @param memberId as {@code cluster.group(id).members()} shows it
     * @throws IllegalStateException if the group has no such member
     */
    void expel(String memberId);

    /**
     * Expels all members at once.
     *
     * @throws IllegalStateException if the group has no members
     */
    void expelAll();

    /**
     * Lets one more consumer join until the fault is closed. The consumer gets its share of the partitions, and reads nothing.
     *
     * @throws IllegalStateException if the group has no members, or if its members are no plain consumers, as with Kafka Streams or in a
     *     share group
     */
    Fault addMember();

    /**
     * Lets all locks of a share group time out at once. The records are delivered again, and the late acknowledgements fail. An expelled member
     * keeps its locks without this fault.
     *
     * @throws IllegalStateException if no member holds a record
     */
    void endLocks();
}
