package io.embeddedcluster.rabbitmq;

/** A method of a client into which a test can inject faults. */
public enum RabbitRequest {
    /** Publishes a message. Its response is the confirm. */
    PUBLISH,
    /** Acknowledges deliveries. It has no response, so a fault on the response hits the connection after the queue has the acknowledgement. */
    ACK,
    /** Rejects one or several deliveries. */
    NACK,
    /** Rejects one delivery. */
    REJECT,
    /** Asks for one message. */
    GET,
    /** Starts a consumer. */
    CONSUME,
    /** Declares a queue. */
    QUEUE_DECLARE,
    /** Commits a transaction. */
    TX_COMMIT
}
