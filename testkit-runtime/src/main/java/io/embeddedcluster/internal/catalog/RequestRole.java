package io.embeddedcluster.internal.catalog;

/** The meaning of a request for the application. */
public enum RequestRole {
    /** The request is no work, such as a heartbeat. It is a moment only if it {@linkplain SystemTraffic#startsClient starts a client}. */
    NONE,
    /** The request puts a message into a topic or queue. */
    SENDS,
    /** The request takes messages from a topic or queue. Only a response with messages is a moment. */
    RECEIVES,
    /** The request starts a consumer of a queue. Its moment has the role {@link #STARTS}. */
    SUBSCRIBES,
    /** The application starts, or a client prepares its work. Such a moment is no step. No adapter returns this role. */
    STARTS,
    /** A client is in some state between its calls, such as idle time. Such a moment is no step. No adapter returns this role. */
    BETWEEN_CALLS,
    /** The server sends a message of a queue to a consumer, without a request. */
    DELIVERS,
    /** The request changes other data. */
    WRITES,
    /** The request confirms work, as a commit does, or it is a message that announces work. It does not show that the application makes progress. */
    CONFIRMS,
    /** The request only reads. A fault there rarely shows a bug, so an exploration tries it late. */
    READS;

    /** {@return whether a client gets messages of a topic or queue} */
    public boolean isReceipt() {
        return this == RECEIVES || this == DELIVERS;
    }

    /** {@return whether a client changes data, or sends a message} */
    public boolean isWrite() {
        return this == WRITES || this == SENDS;
    }

    /** {@return false for a start, and for a state between calls} */
    public boolean isWork() {
        return this != STARTS && this != BETWEEN_CALLS;
    }
}
