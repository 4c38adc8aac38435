package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;

/**
 * Injects faults into a cluster of brokers and quorum nodes.
 *
 * <p>Threading: as {@link ClusterFaults}.
 */
public interface Faults extends ClusterFaults {

    /**
     * Selects a node, to disturb its work or the requests to it.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    NodeFaults on(FaultTarget node);

    /** Selects all brokers, as {@link #on} selects one node. */
    NodeFaults onEveryBroker();

    /** Selects all quorum nodes, as {@link #on} selects one node. */
    NodeFaults onEveryQuorumNode();

    /** Selects an event to which the test will react at once. {@link Reaction#then} says how. */
    Reaction when(Event event);

    /**
     * Returns a schedule of faults. It does nothing until it is started.
     *
     * @param seed selects the faults
     */
    @Override
    FaultSchedule schedule(long seed);

    /**
     * Plants a bug in all brokers, until the test closes the returned fault. The fault fires each time a broker decides otherwise than Kafka.
     * A test should run as without the bug, so {@link #active} does not list this fault, and {@link #heal} does not close it.
     */
    Fault plant(BrokerBug bug);

    /** Selects a consumer group. */
    GroupFaults group(String groupId);

    /** Selects the producer with this transactional id. */
    TransactionFaults transaction(String transactionalId);
}
