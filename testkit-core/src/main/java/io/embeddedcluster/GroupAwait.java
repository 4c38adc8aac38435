package io.embeddedcluster;

import io.embeddedcluster.world.ClusterStateException;
import java.util.function.Predicate;

/**
 * Waits for a state of one group of consumers. {@link ClusterAwait#group} makes it, and sets the deadline. After the deadline, each method
 * throws a {@link ClusterStateException} that shows the last state of the group. Threading: any thread.
 */
public final class GroupAwait {

    private final ClusterAwait await;
    private final Cluster cluster;
    private final String group;

    GroupAwait(ClusterAwait await, Cluster cluster, String group) {
        this.await = await;
        this.cluster = cluster;
        this.group = group;
    }

    /** Waits until the group has members, and each member has its assignment. */
    public void isStable() {
        matches("is stable", GroupView::isStable);
    }

    /**
     * Waits until the group is stable and has this number of members.
     *
     * @param count at least 1
     */
    public void hasMembers(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("count: " + count + " (expected: at least 1, or isEmpty())");
        }
        matches(
                "is stable with " + count + " members",
                view -> view.isStable() && view.members().size() == count);
    }

    /**
     * Waits until the group does not rebalance and has committed the end of each partition that it reads. The consumers must commit their
     * positions, as {@code commitSync()} does. If a consumer commits the offset after its last record instead, the marker at the end of a
     * transaction always remains as lag.
     */
    public void hasNoLag() {
        matches(
                "has no lag",
                view -> (view.isStable() || view.members().isEmpty())
                        && !view.partitions().isEmpty()
                        && view.lag() == 0);
    }

    /** Waits until the group exists and has no members. */
    public void isEmpty() {
        matches("has no members", view -> view.members().isEmpty());
    }

    /**
     * Waits until the group exists and the condition is true for it.
     *
     * @param what the condition in words, for the message of a timeout, for example {@code "has read all orders"}
     */
    public void matches(String what, Predicate<GroupView> condition) {
        await.until(
                "group " + group + " " + what,
                () -> cluster.groupViews().find(group).filter(condition).isPresent(),
                () -> cluster.groupViews()
                        .find(group)
                        .map(view -> "group " + group + ": " + view)
                        .orElseGet(() -> cluster.groupViews().absence(group, false)));
    }
}
