package io.embeddedcluster.rabbitmq;

/** How a queue keeps its messages. */
public enum QueueType {
    /** Raft replicates the queue to three nodes, so the queue survives the loss of one node. */
    QUORUM,
    /** The queue lives on one node, and is gone or back with this node. */
    CLASSIC
}
