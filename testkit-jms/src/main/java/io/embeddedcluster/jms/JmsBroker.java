package io.embeddedcluster.jms;

/**
 * The brokers that a cluster can run.
 *
 * <p>The dependency {@code testkit-jms} includes both brokers. To download only one broker, exclude {@code testkit-jms-artemis}
 * or {@code testkit-jms-classic} from this dependency.
 */
public enum JmsBroker {
    /** Apache Artemis, for clients of CORE, OpenWire, AMQP 1.0 and STOMP. A pair replicates its data, and a lock decides which broker is active. */
    ARTEMIS,
    /** Apache ActiveMQ Classic, for clients of OpenWire, AMQP 1.0 and STOMP. A pair shares one store, and the broker with the store's lock is active. */
    CLASSIC
}
