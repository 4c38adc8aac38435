package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;

/**
 * Injects faults into a cluster of Kafka brokers and ZooKeeper servers (quorum nodes).
 *
 * <p>Threading: as {@link ClusterFaults}.
 */
public interface Faults extends ClusterFaults {

    /**
     * Selects one broker or ZooKeeper server as the target of a fault, as in {@code on(broker).request(PRODUCE).loseAnswer()}.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    NodeFaults on(FaultTarget node);

    /** Selects all brokers as the target of a fault, as in {@code onEveryBroker().request(PRODUCE).loseAnswer()}. */
    NodeFaults onEveryBroker();

    /** Selects all ZooKeeper servers as the target of a fault, as in {@code onEveryQuorumNode().slowDown(10)}. */
    NodeFaults onEveryQuorumNode();

    /**
     * Selects an event in the cluster, such as the election of a leader, so that a fault can come as soon as this event happens.
     * {@link Reaction#then} says how.
     */
    Reaction when(Event event);

    /**
     * Returns a sequence of random faults that you can configure and then start; the same seed gives the same faults.
     * It does nothing until it is started.
     *
     * @param seed selects the faults
     */
    @Override
    FaultSchedule schedule(long seed);

    /**
     * Makes all brokers misbehave on purpose until the test closes the returned fault, to show whether the test notices such a bug. The fault
     * fires each time a broker decides otherwise than Kafka.
     * A test should run as without the bug, so {@link #active} does not list this fault, and {@link #heal} does not close it.
     */
    Fault plant(BrokerBug bug);

    /** Selects a consumer group as the target of a fault, as in {@code group("billing").expelAll()}. */
    GroupFaults group(String groupId);

    /**
     * Selects the producer with this transactional id as the target of a fault, as in
     * {@code transaction("shop").fence()}.
     */
    TransactionFaults transaction(String transactionalId);
}
