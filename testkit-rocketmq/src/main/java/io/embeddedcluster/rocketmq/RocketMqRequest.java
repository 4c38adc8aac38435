package io.embeddedcluster.rocketmq;

/** A request of a client into which a test can inject faults. */
public enum RocketMqRequest {
    /** Asks a name server for the route of a topic. All other requests go to brokers. */
    ROUTE,
    /** Sends a message or a batch. */
    SEND,
    /** Commits or rolls back a transaction. */
    END_TRANSACTION,
    /** Fetches the messages of one queue. A push consumer also commits its offset with each pull. */
    PULL,
    /** Gives a message back for a retry. */
    SEND_BACK,
    /** Reads the offset of a consumer group. */
    QUERY_OFFSET,
    /** Stores the offset of a consumer group. */
    COMMIT_OFFSET,
    /** Names the groups and the subscriptions of a client. */
    HEARTBEAT,
    /** Locks queues for an orderly consumer. */
    LOCK,
    /** Frees the queues of an orderly consumer. */
    UNLOCK
}
