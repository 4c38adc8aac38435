package io.embeddedcluster.fault;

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
    default NodeFaults on(FaultTarget node) {
        throw LaterMethod.missingIn(this, "on");
    }

    /** Selects all brokers, as {@link #on} selects one node. */
    default NodeFaults onEveryBroker() {
        throw LaterMethod.missingIn(this, "onEveryBroker");
    }

    /** Selects all quorum nodes, as {@link #on} selects one node. */
    default NodeFaults onEveryQuorumNode() {
        throw LaterMethod.missingIn(this, "onEveryQuorumNode");
    }

    /** Selects an event to which the test will react at once. {@link Reaction#then} says how. */
    default Reaction when(Event event) {
        throw LaterMethod.missingIn(this, "when");
    }

    /**
     * Returns a schedule of faults. It does nothing until it is started.
     *
     * @param seed selects the faults
     */
    @Override
    default FaultSchedule schedule(long seed) {
        throw LaterMethod.missingIn(this, "schedule");
    }

    /**
     * Plants a bug in all brokers, until the test closes the returned fault. The fault fires each time a broker decides otherwise than Kafka.
     * A test should run as without the bug, so {@link #active} does not list this fault, and {@link #heal} does not close it.
     */
    default Fault plant(BrokerBug bug) {
        throw LaterMethod.missingIn(this, "plant");
    }

    /** Selects a consumer group. */
    default GroupFaults group(String groupId) {
        throw LaterMethod.missingIn(this, "group");
    }

    /** Selects the producer with this transactional id. */
    default TransactionFaults transaction(String transactionalId) {
        throw LaterMethod.missingIn(this, "transaction");
    }
}
