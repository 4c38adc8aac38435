package io.embeddedcluster.internal.kafka;

/** The state of a broker. {@link BrokerNode} has a diagram of the transitions. */
enum BrokerPhase {
    /** The broker does not accept clients yet. */
    REGISTERING,
    /** The broker serves clients. */
    SERVING,
    /** The controller moves the leaderships to other brokers. This broker still follows its decisions. */
    HANDING_OVER,
    /** The broker has stopped. */
    STOPPED
}
