package io.embeddedcluster.jms;

/** A request of a client into which a test can inject faults. Each name stands for the same step in CORE, OpenWire, AMQP 1.0 and STOMP. */
public enum JmsRequest {
    /** Opens a connection. */
    CONNECT,
    /** Starts a consumer of a queue or topic. */
    SUBSCRIBE,
    /** Sends a message. Its response is the receipt. */
    SEND,
    /** Acknowledges or rejects deliveries. Most clients ask for no response, so a fault on the response acts after the broker has served the request. */
    ACKNOWLEDGE,
    /** Prepares an XA transaction. */
    PREPARE,
    /** Commits a transaction. A CORE client also commits when the application acknowledges in the mode {@code CLIENT_ACKNOWLEDGE}. */
    COMMIT,
    /** Rolls a transaction back. A CORE client also rolls back when the application recovers a session. */
    ROLLBACK
}
