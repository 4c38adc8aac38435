package io.embeddedcluster.fault;

/** A node at which a fault can be injected. The handles of brokers and quorum nodes are targets. Faults of the network also take a {@link Zone}. */
public interface FaultTarget {

    /** {@return the name, for example {@code broker-1} or {@code quorum-2}} */
    String name();
}
