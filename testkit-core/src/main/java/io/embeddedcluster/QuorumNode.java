package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;

/**
 * A handle to one quorum node, which is a ZooKeeper server. If the ensemble has removed the node, it starts again only with a wiped disk.
 *
 * <p>Only the testkit implements this interface.
 */
public interface QuorumNode extends ClusterNode {

    /**
     * Returns the current role of this node.
     *
     * @throws UnsupportedOperationException if the cluster's engine does not know the role; the message names the capability
     */
    QuorumRole role();

    /**
     * Returns the line that makes this node a voting member in a {@code reconfig}, for example {@code
     * server.4=127.0.0.1:2892:3892:participant;127.0.0.1:40001}.
     */
    String serverLine();

    /** {@return the line that makes this node a member without a vote} */
    String observerLine();
}
