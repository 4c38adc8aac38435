package io.embeddedcluster.fault;

/** Disturbs one consumer group at its coordinator. Only the testkit implements this interface. Threading: as {@link ClusterFaults}. */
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
     * @throws IllegalStateException if the group has no members, or if its members are no plain consumers, as with Kafka Streams
     */
    Fault addMember();
}
