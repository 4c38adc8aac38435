package io.embeddedcluster.redis.internal.history;

import io.embeddedcluster.internal.host.NodeName;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The newest acknowledged writes of one node, over all its runs.
 *
 * <p>Threading: the node adds writes on its event loop, and a check reads on its own thread.
 */
public final class NodeWrites {

    /** How many writes are remembered. A write needs about 150 bytes. */
    public static final int CAPACITY = 100_000;

    private final NodeName node;
    private final ArrayDeque<AcknowledgedWrite> newest = new ArrayDeque<>();
    private long forgottenCount;

    NodeWrites(NodeName node) {
        this.node = node;
    }

    /** {@return the name of the node} */
    public NodeName node() {
        return node;
    }

    /** Adds a write whose reply has left the server. */
    public synchronized void add(AcknowledgedWrite write) {
        if (newest.size() == CAPACITY) {
            newest.remove();
            forgottenCount++;
        }
        newest.add(write);
    }

    /** {@return the remembered writes, oldest first} */
    public synchronized List<AcknowledgedWrite> newest() {
        return List.copyOf(newest);
    }

    /** {@return how many writes the node has acknowledged} */
    public synchronized long count() {
        return forgottenCount + newest.size();
    }

    /** {@return the remembered writes after an earlier {@link #count}, oldest first} */
    public synchronized List<AcknowledgedWrite> after(long count) {
        return newest.stream().skip(Math.max(0, count - forgottenCount)).toList();
    }

    /** {@return how many older writes are no longer remembered} */
    public synchronized long forgottenCount() {
        return forgottenCount;
    }
}
