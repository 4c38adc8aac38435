package io.embeddedcluster.internal.zookeeper.config;

import io.embeddedcluster.internal.host.NodeName;

/** The names of quorum nodes in the network. */
public final class QuorumName {

    private QuorumName() {}

    /** {@return the name of the quorum node with this id, as in {@code quorum-1}} */
    public static NodeName of(int id) {
        return of("", id);
    }

    /** {@return the name of a quorum node of the cluster with this name, as in {@code east-quorum-1}} */
    public static NodeName of(String cluster, int id) {
        return NodeName.of(cluster, "quorum", id);
    }

    /** {@return the name of a quorum node in the ensemble of another quorum node} */
    public static NodeName beside(NodeName node, int id) {
        return NodeName.of(node.value().substring(0, node.value().lastIndexOf('-')), id);
    }
}
