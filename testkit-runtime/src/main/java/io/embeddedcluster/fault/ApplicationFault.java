package io.embeddedcluster.fault;

/**
 * A kind of fault that a client library cannot hide, so that the error handling of the application runs. A {@link FaultSchedule} injects these
 * faults only if the test asks for them.
 *
 * <p>Most of these faults need a subject, such as a member of a group. The schedule waits up to 30 seconds for the subject. Then it ends, and its
 * {@code close()} fails.
 */
public enum ApplicationFault {
    /**
     * Injects any other kind of {@code ApplicationFault} that is currently possible; for example, {@code EXPEL_MEMBER}
     * is possible only while a consumer group has a member.
     */
    ANY,

    /** Expels a member of a Kafka or RocketMQ group, as if its session had timed out. */
    EXPEL_MEMBER,

    /** Causes a rebalance: an extra consumer joins a Kafka or RocketMQ group, and then leaves it again. */
    ADD_MEMBER,

    /** Lets an open Kafka transaction time out. */
    TIME_OUT_TRANSACTION,

    /** Fences the producer of an open Kafka transaction, as if another producer had started with its transactional id. */
    FENCE_PRODUCER,

    /** Expires the session of a ZooKeeper client, but never the session of a broker. */
    EXPIRE_SESSION,

    /** Keeps a Redis replica one second behind its master. */
    LAG_REPLICA,

    /** Moves a slot that has keys to another master of a Redis Cluster. */
    MOVE_SLOT,

    /** Lets a Redis master hand its role to a replica, as in a planned failover. */
    FAIL_OVER,

    /** Makes a cluster, or a service behind a proxy of the testkit, unreachable for all clients for at least five seconds. */
    OUTAGE,

    /** Closes the channel of a RabbitMQ consumer that has an unacknowledged message, as the consumer timeout does. */
    TIME_OUT_CONSUMER,

    /** Cancels a consumer of a classic RabbitMQ queue, as if the consumer's node had briefly lost contact with the node that hosts the queue. */
    CANCEL_CONSUMER,

    /** Raises the memory alarm of a RabbitMQ node, so that all publishers are blocked for at least five seconds. */
    BLOCK_PUBLISHERS,

    /** Stops all data on the open connections between ZeroMQ sockets but does not close them; new connections work. */
    SILENCE_CONNECTIONS,

    /** Resets the connections between ZeroMQ sockets at only one end, so the other end does not notice it. */
    RESET_ONE_END
}
