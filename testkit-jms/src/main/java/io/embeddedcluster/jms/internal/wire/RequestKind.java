package io.embeddedcluster.jms.internal.wire;

/** The requests that the edge sees. The public {@code JmsRequest} has the same names, and explains them. */
enum RequestKind {
    CONNECT,
    SUBSCRIBE,
    SEND,
    ACKNOWLEDGE,
    PREPARE,
    COMMIT,
    ROLLBACK
}
