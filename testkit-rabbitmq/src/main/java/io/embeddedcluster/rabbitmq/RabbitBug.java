package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.rabbitmq.internal.message.Promise;

/** A bug that a test can plant in all nodes, to see that its checks notice a broken promise of RabbitMQ. */
public enum RabbitBug {
    /** A channel confirms a message before its quorum queue has committed the message. */
    CONFIRMS_BEFORE_COMMIT(Promise.CONFIRM_AFTER_COMMIT),
    /** A classic queue confirms a persistent message before the message is on its disk. */
    CONFIRMS_BEFORE_SYNC(Promise.CONFIRM_AFTER_SYNC),
    /** A channel confirms a message that a queue has refused. */
    CONFIRMS_REFUSED_MESSAGES(Promise.NACK_IF_REFUSED),
    /** A queue hands out its newest message first. */
    DELIVERS_NEWEST_FIRST(Promise.OLDEST_FIRST),
    /** A queue drops the unacknowledged messages of a closed channel. */
    DROPS_MESSAGES_OF_CLOSED_CHANNELS(Promise.REQUEUE_AFTER_CHANNEL),
    /** A queue drops the unacknowledged messages of a lost node. */
    DROPS_MESSAGES_OF_LOST_NODES(Promise.REQUEUE_AFTER_NODE),
    /** A node confirms its open messages when a queue gets a new leader, and does not send them again. */
    DROPS_MESSAGES_AT_FAILOVER(Promise.RESEND_TO_NEW_LEADER),
    /** A queue stores a message twice if a node sends it again to a new leader. */
    DOUBLES_MESSAGES_AT_FAILOVER(Promise.STORE_ONCE),
    /** A message that comes again lacks the flag {@code redelivered}. */
    HIDES_REDELIVERIES(Promise.MARK_REDELIVERY),
    /** A queue delivers a message once more after its acknowledgement. */
    KEEPS_ACKNOWLEDGED_MESSAGES(Promise.FORGET_ACKNOWLEDGED);

    private final Promise promise;

    RabbitBug(Promise promise) {
        this.promise = promise;
    }

    Promise promise() {
        return promise;
    }
}
