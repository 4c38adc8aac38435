package io.embeddedcluster.rocketmq.internal.config;

/** A bug that a test can plant in the controller or in replication. Each one loses messages that a group has promised to keep. */
public enum FailoverBug {
    /** A synchronous master acknowledges a message before its slaves have the message. */
    ACKS_BEFORE_REPLICATION,
    /** The controller elects a broker that is not in the sync set. */
    ELECTS_OUTSIDE_SYNC_SET,
    /** A master adds a slave to the sync set before the slave has caught up. */
    JOINS_SYNC_SET_EARLY,
    /** A slave keeps the messages that its new master does not have. */
    KEEPS_DIVERGED_LOG,
    /** A new master cuts its log back to the last confirm offset that it has learned as a slave. */
    TRUNCATES_TO_CONFIRM_OFFSET;

    /** {@return whether a test has planted this bug} Ask only at a moment at which the bug would change the work of the node. */
    public boolean isPlanted(NodeSetup setup) {
        return setup.hasBug().test(name());
    }
}
