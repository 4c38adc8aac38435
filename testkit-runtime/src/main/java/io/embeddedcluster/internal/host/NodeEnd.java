package io.embeddedcluster.internal.host;

/** How the run of a node ends. It decides what the peers of its connections see. */
public enum NodeEnd {
    /** The node closes its connections after all data is sent. */
    SHUTDOWN,
    /** The process dies, and the operating system sends the remaining data. Then it closes a connection, or resets it if the node has left data unread. */
    KILL,
    /** The machine sends no more data. Its connections are reset. */
    POWER_LOSS
}
