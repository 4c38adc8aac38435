package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeControl;

/**
 * A handle to one node, a broker or a quorum node. A test uses it to kill, pause and restart the node.
 *
 * <p>A handle stays valid whatever happens to the node. Two handles of the same node are equal.
 *
 * <p>Threading: as {@link ClusterNode}. A method returns when the change is made. The other nodes may notice later: {@link Cluster#await()}
 * waits for that.
 */
public abstract sealed class Node extends KafkaNode permits Broker, QuorumNode {

    Node(Engine engine, NodeControl control) {
        super(engine, control);
    }
}
