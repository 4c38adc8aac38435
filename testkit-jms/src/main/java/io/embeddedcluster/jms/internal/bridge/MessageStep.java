package io.embeddedcluster.jms.internal.bridge;

/**
 * One step of a message through a queue. A step of a transaction comes at its commit, and never after a rollback.
 *
 * @param message complete only if it is {@link Kind#SENT}; otherwise only its id counts
 * @param clientPort the port from which the broker sees the client's connection; 0 if the broker itself has taken the step; -1 if the client belongs to an earlier run
 * @param lane for a send, the messages that keep their order: producer, priority and persistence; empty if the broker promises no order.
 *     For a delivery, the consumer
 * @param reason why the broker has {@link Kind#REMOVED} the message, as the end of a sentence; otherwise empty
 */
public record MessageStep(
        Kind kind,
        QueueName queue,
        StoredMessage message,
        int clientPort,
        String lane,
        boolean isRedelivered,

        String reason) {

    /** The kind of a step. */
    public enum Kind {
        /** The queue gets the message. No consumer has it yet. */
        SENT,
        /** A consumer, not a browser, gets the message. */
        DELIVERED,
        /** A consumer has finished the message. */
        ACKNOWLEDGED,
        /** The queue has given up the message, for example as a dead letter or because it has expired. */
        REMOVED
    }
}
