package io.embeddedcluster.fault;

/**
 * A kind of fault that a {@link FaultSchedule}, which is a sequence of random faults, injects and later removes. In a
 * cluster with brokers, "a node" is a broker.
 */
public enum FaultKind {
    /**
     * Kills a partition's leader in Kafka, a master in Redis, or ZooKeeper's leader in a cluster that has only
     * ZooKeeper servers.
     *
     * <p>In RabbitMQ, this fault kills a node that leads a queue. In ActiveMQ, it kills the active broker, and in
     * RocketMQ a master.
     */
    KILL_LEADER,
    /** Kills the broker that is the controller of the Kafka cluster. */
    KILL_CONTROLLER,
    /** Kills the leader of the ZooKeeper servers, but only if the other servers still form a majority. */
    KILL_QUORUM_LEADER,
    /** Shuts a node down gracefully, as a rolling restart does. */
    SHUTDOWN,
    /**
     * Cuts the power of a node, which loses all data that it had not synced. A broker gets this fault only if other brokers have each
     * record too.
     */
    POWER_LOSS,
    /** Freezes a node with its connections open, as a long garbage collection does. */
    PAUSE,
    /** Cuts the network between one node and all other nodes, or between the node and its clients if the cluster has only one node. */
    SPLIT,
    /** Delays everything that is sent to a node. */
    LAG,
    /** Resets the connections of all clients to a node. */
    RESET,
    /** Makes a node refuse new connections of clients. */
    REFUSE,
    /**
     * Drops some answers and resets the client's connection, so that the client does not know whether its requests took
     * effect. At a broker, this hits only producers.
     */
    LOSE_ANSWERS,
    /** Kills a node in the middle of a write. */
    CRASH_AT_WRITE,
    /** Slows down everything that a node does. */
    SLOW_DOWN,
    /** Slows down the disk of a node; in a Kafka cluster, this fault hits only ZooKeeper servers. */
    SLOW_DISK,
    /** Sets the wall clock of a node some minutes ahead. */
    WRONG_CLOCK,
    /** Kills all nodes of a zone, in a cluster with several zones. */
    KILL_ZONE,
    /** Pauses all nodes of a zone. */
    PAUSE_ZONE,
    /** Cuts the network between the nodes of one zone and all other nodes. */
    SPLIT_ZONE,
    /** Delays everything that is sent into a zone. */
    LAG_ZONE
}
