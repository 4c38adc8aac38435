package io.embeddedcluster.internal.engine.kafka;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The groups of a cluster, of all protocols. Threading: any thread but an event loop. */
public interface Groups {

    /**
     * {@return node id of the broker that coordinates the group now; empty if no broker does, or if the coordinator has not loaded the
     * group yet}
     */
    OptionalInt coordinatorOf(String groupId);

    /** {@return the group as its coordinator knows it; empty if the group does not exist or has no coordinator now} */
    Optional<GroupState> group(String groupId);

    /** {@return all groups that have a coordinator now, sorted by id} */
    List<GroupState> groups();

    /** {@return the partitions for which a share group has a state, in any order; empty if the group has no coordinator now} */
    Optional<List<SharePartitionState>> sharePartitions(String groupId);

    /** Deletes the groups without members, and the configs of all groups. Does nothing if the cluster also serves others than the test. */
    void deleteUnused();

    /** Throws an {@link UnsupportedOperationException} if the engine cannot see share groups. */
    default void requireShareGroups() {}
}
