package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import io.embeddedcluster.internal.zookeeper.wire.CreateMode;
import io.embeddedcluster.internal.zookeeper.wire.CreateRequest;
import io.embeddedcluster.internal.zookeeper.wire.MultiRequest;
import io.embeddedcluster.internal.zookeeper.wire.SetAclRequest;
import io.embeddedcluster.internal.zookeeper.wire.SetDataRequest;
import io.embeddedcluster.internal.zookeeper.wire.ZkRequest;
import java.util.Locale;

/**
 * Keeps the znodes of clients from filling the heap, which the servers share with the test. ZooKeeper has no such limit, and dies when its own
 * heap is full.
 *
 * <p>Threading: the node's event loop.
 */
public final class TreeLimit {

    /**
     * The memory that a server counts for each znode, in addition to six times the size of the znode's path, data and
     * ACL. The limit applies to the sum: the znodes of all servers may fill five eighths of the heap. So three servers
     * in a heap of 512 MB hold about 17 MB of data. Beyond the limit, a write that adds data gets
     * {@code QUOTA_EXCEEDED}, and the server logs a warning. Reads, deletions and the writes of Kafka brokers still
     * succeed.
     */
    @Limit("ZooKeeper")
    private static final int ZNODE_BYTES = 600;

    /** The tree, the log, the last snapshot, and the next snapshot while its buffer grows. */
    private static final int COPY_COUNT = 6;

    private final HeapWarning warning;
    private final long limitBytes;

    /** Creates the limit of one server in an ensemble of this size. */
    public TreeLimit(Host host, int serverCount) {
        this.warning = new HeapWarning(host);
        this.limitBytes = HeapShare.ofAllNodes() / serverCount;
    }

    // Reference zookeeper#configs-and-limits: the znodes fill the heap | the server dies | [a write that adds data gets
    // QUOTA_EXCEEDED](limits.md#zookeeper)
    /** {@return whether the tree is full, and the request would make it larger} */
    boolean refuses(ZkRequest request, ZnodeTree tree) {
        if ((long) ZNODE_BYTES * tree.size() + COPY_COUNT * tree.contentBytes() < limitBytes || !adds(request, tree)) {
            return false;
        }
        warning.warnOnce(String.format(
                Locale.ROOT,
                "%,d znodes with %,d bytes fill this server's share of the heap, so further data gets QUOTA_EXCEEDED; delete znodes, or raise -Xmx",
                tree.size(),
                tree.contentBytes()));
        return true;
    }

    /** A client often creates a parent that exists, and relies on NODE_EXISTS. Such a request adds nothing. */
    private static boolean adds(ZkRequest request, ZnodeTree tree) {
        return switch (request) {
            case CreateRequest create -> tree.find(create.path()) == null || isSequential(create);
            case SetDataRequest set -> {
                Znode node = tree.find(set.path());
                yield node != null && set.data() != null && set.data().length > node.dataLength();
            }
            case SetAclRequest set -> {
                Znode node = tree.find(set.path());
                yield node != null && Znode.bytesOf(set.acl()) > Znode.bytesOf(node.acl());
            }
            case MultiRequest multi ->
                multi.operations().stream().anyMatch(part -> part instanceof CreateRequest || adds(part, tree));
            default -> false;
        };
    }

    private static boolean isSequential(CreateRequest create) {
        CreateMode mode = CreateMode.of(create.flags());
        return mode != null && mode.isSequential();
    }
}
