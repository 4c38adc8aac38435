package io.embeddedcluster;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.ClusterStateException;
import java.util.function.Predicate;

/**
 * Waits for a state of one share group. {@link ClusterAwait#shareGroup} makes it, and sets the deadline. After the deadline, each method
 * throws a {@link ClusterStateException} that shows the last state of the group. Threading: any thread.
 */
public final class ShareGroupAwait {
    private final ClusterAwait await;
    private final Cluster cluster;
    private final String group;

    ShareGroupAwait(ClusterAwait await, Cluster cluster, String group) {
        this.await = await;
        this.cluster = cluster;
        this.group = group;
    }

    /**
     * Waits until the group has this number of members, and each member has a partition.
     *
     * @param count at least 1
     */
    public void hasMembers(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("count: " + count + " (expected: at least 1, or isEmpty())");
        }
        matches(
                "has " + count + " members with partitions",
                view -> view.isStable() && view.members().size() == count);
    }

    /**
     * Waits until each partition of the group has a start offset. By default, a new group skips the records that are older than its first
     * fetch; it gets all records that the test sends after this wait.
     *
     * <p>To let a new group read the older records too, set {@code share.auto.offset.reset=earliest} on the group with
     * {@code Admin.incrementalAlterConfigs}, before the consumer starts.
     *
     * @throws UnsupportedOperationException if the engine lacks {@link EngineCapability#SHARE_LOCKS}
     */
    public void hasStartOffsets() {
        ClusterParts.of(cluster)
                .engine()
                .require(EngineCapability.SHARE_LOCKS, "a wait for the start offsets of share group " + group);
        matches(
                "has start offsets",
                view -> !view.partitions().isEmpty()
                        && view.partitions().stream()
                                .allMatch(partition -> partition.startOffset() != ShareGroupView.UNKNOWN));
    }

    /**
     * Waits until the group has finished all records of its partitions. A record that the group has archived or skipped is finished too.
     *
     * <p>The lag falls even when a consumer rejects a record. So a lag of zero does not prove that your application has done its work.
     * Check the work itself, such as the shipped orders, with {@link io.embeddedcluster.world.Effects}. Do not check their sequence,
     * because a share group can deliver records out of order.
     */
    public void hasNoLag() {
        matches("has no lag", view -> !view.partitions().isEmpty() && view.lag() == 0);
    }

    /** Waits until the group exists and has no members. */
    public void isEmpty() {
        matches("has no members", view -> view.members().isEmpty());
    }

    /**
     * Waits until the group exists and the condition is true for it.
     *
     * @param what the condition in words, for the message of a timeout, for example {@code "holds the first order"}
     */
    public void matches(String what, Predicate<ShareGroupView> condition) {
        GroupViews views = cluster.groupViews();
        await.until(
                "share group " + group + " " + what,
                () -> views.findShared(group).filter(condition).isPresent(),
                () -> views.findShared(group)
                        .map(view -> view + ": " + view.partitions())
                        .orElseGet(() -> views.absence(group, true)));
    }
}
