package io.embeddedcluster.world;

import io.embeddedcluster.fault.ClusterNode;
import java.time.Duration;

/**
 * The nodes that keep the same data, of which one node leads: a partition, an ensemble, a quorum queue, a pair or a group of brokers, or a
 * master of Redis with its replicas. A failover test has the same words for each system:
 *
 * <pre>{@code
 * ClusterNode old = orders.killLeader();
 * orders.awaitLeaderOtherThan(old);
 * old.start();
 * orders.awaitInSync();
 * }</pre>
 *
 * <p>Each method waits as an {@link Await} does, and throws a {@link ClusterStateException} at its deadline. A client can learn of a new
 * leader later than the test.
 *
 * <p>Only the testkit implements this interface. Immutable. Threading: any thread.
 */
public interface ReplicaSet {

    /**
     * Returns the same nodes with another deadline.
     *
     * @param timeout more than zero, at most a hundred years; 30 seconds by default
     */
    ReplicaSet atMost(Duration timeout);

    /** Waits until a node leads that runs and is not paused, and returns this node. */
    ClusterNode leader();

    /** {@linkplain ClusterNode#kill Kills} the {@link #leader}, and returns the dead node. It does not wait for another leader. */
    ClusterNode killLeader();

    /**
     * Waits until another node than this one leads, and returns the other node.
     *
     * @throws IllegalArgumentException if the node does not belong to the cluster
     */
    ClusterNode awaitLeaderOtherThan(ClusterNode node);

    /**
     * Waits until each replica runs, follows the leader, and has all data that the leader had when the wait began.
     *
     * <p>With an ActiveMQ Classic pair, the method waits only for the standby broker, because both brokers share one
     * store.
     *
     * @throws UnsupportedOperationException if the cluster's engine cannot see how much data its replicas have, as with
     *     real KRaft controllers and real RabbitMQ nodes
     */
    void awaitInSync();
}
