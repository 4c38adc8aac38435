package io.embeddedcluster.rocketmq;

/** A result with which a fault answers a request. With the first three results, the master stores the message, and the client throws no exception. */
public enum RocketMqResult {
    /** The message has not reached the master's disk in time. */
    FLUSH_DISK_TIMEOUT,
    /** The message has not reached the slaves in time. */
    FLUSH_SLAVE_TIMEOUT,
    /** The master has no slave for the message. A real broker gives this result only in RocketMQ 4. */
    SLAVE_NOT_AVAILABLE,
    /** The node has too much work, and refuses the request. */
    SYSTEM_BUSY,
    /** The node has failed to serve the request. */
    SYSTEM_ERROR,
    /** The broker cannot store messages, for example because its disk is full. */
    SERVICE_NOT_AVAILABLE,
    /** An operator has taken the right to read or to write from the topic or the broker. */
    NO_PERMISSION,
    /** The node does not know the topic. */
    TOPIC_NOT_EXIST
}
