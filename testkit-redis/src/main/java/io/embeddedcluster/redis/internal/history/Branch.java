package io.embeddedcluster.redis.internal.history;

import io.embeddedcluster.internal.host.NodeName;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one master until another server continues with other changes. Two branches are the same only if they are the same object.
 *
 * <p>Threading: any thread.
 */
public final class Branch {

    /** Why a server began a branch. */
    public enum Reason {
        /** The server has started without data. */
        START,
        /** The server has started with the data on its disk. */
        RESTART,
        /** The server was a replica, and is now a master. */
        PROMOTION,
        /** The server has only changed its replication id. */
        NEW_ID
    }

    /**
     * The event that began a branch.
     *
     * @param id of replication
     * @param offset of replication at this moment; 0 if the server has no replica yet
     * @param millis cluster time
     */
    public record Beginning(Reason reason, NodeName node, String id, long offset, long millis) {}

    private final Beginning beginning;
    private final @Nullable Branch parent;
    private final long parentEnd;
    private final Set<NodeName> holders;
    private volatile long lastSeenMillis;

    Branch(Beginning beginning, @Nullable Branch parent, long parentEnd) {
        this.beginning = beginning;
        this.parent = parent;
        this.holders = parent == null ? ConcurrentHashMap.newKeySet() : parent.holders;
        holders.add(beginning.node());
        this.parentEnd = parentEnd;
        this.lastSeenMillis = beginning.millis();
    }

    /** {@return the event that began this branch} */
    public Beginning beginning() {
        return beginning;
    }

    /** {@return the branch with the earlier changes; null if the server began without data} */
    public @Nullable Branch parent() {
        return parent;
    }

    /** {@return the number of the last change that this branch has taken over from its parent} */
    public long parentEnd() {
        return parentEnd;
    }

    /** {@return the first branch of this data, which began without data} */
    public Branch root() {
        Branch root = this;
        while (root.parent != null) {
            root = root.parent;
        }
        return root;
    }

    void heldBy(NodeName node) {
        holders.add(node);
    }

    /** {@return whether a node has ever had the data of a branch with the same root} */
    public boolean wasHeldBy(NodeName node) {
        return holders.contains(node);
    }

    void seen(long millis) {
        lastSeenMillis = millis;
    }

    /** {@return when the master of this branch was last a master, as far as the ledger knows} */
    public long lastSeenMillis() {
        return lastSeenMillis;
    }
}
