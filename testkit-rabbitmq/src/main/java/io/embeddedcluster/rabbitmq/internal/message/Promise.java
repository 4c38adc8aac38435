package io.embeddedcluster.rabbitmq.internal.message;

/** A rule that the nodes keep, unless a test has planted the bug that breaks it. */
public enum Promise {
    /** A channel confirms a message only after its quorum queue has committed the message. */
    CONFIRM_AFTER_COMMIT,
    /** A classic queue confirms a persistent message only after its disk has synced the message. */
    CONFIRM_AFTER_SYNC,
    /** A channel answers with a nack if a queue has refused the message. */
    NACK_IF_REFUSED,
    /** A node sends its open messages again to the new leader of a queue, and does not take them as stored. */
    RESEND_TO_NEW_LEADER,
    /** A queue stores a message once, even if a node sends its batch again. */
    STORE_ONCE,
    /** A queue hands out its oldest message first. */
    OLDEST_FIRST,
    /** A queue takes back the unacknowledged messages of a closed channel. */
    REQUEUE_AFTER_CHANNEL,
    /** A queue takes back the unacknowledged messages of a lost node. */
    REQUEUE_AFTER_NODE,
    /** A message that comes again has the flag {@code redelivered}. */
    MARK_REDELIVERY,
    /** A queue forgets a message that a consumer has acknowledged. */
    FORGET_ACKNOWLEDGED
}
