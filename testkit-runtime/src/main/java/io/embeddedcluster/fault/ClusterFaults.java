package io.embeddedcluster.fault;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Injects faults into the nodes of any cluster, such as Kafka or Redis, and into the network between the nodes. After
 * the cluster is closed, each of these methods throws an {@link IllegalStateException}.
 *
 * <p>Threading: any thread except an event loop. A method returns when the fault is in force.
 */
public interface ClusterFaults {

    /**
     * Splits the network between two groups of nodes: no data passes between them, in either direction, until the fault is closed. The
     * fault does not affect a node that is in neither group. It affects clients only if a group contains {@link #clients}.
     *
     * @throws IllegalArgumentException if a group is empty, a node is in both groups, or a node does not belong to this cluster
     * @throws UnsupportedOperationException if the cluster's engine cannot cut links
     */
    Fault split(Set<? extends FaultTarget> oneSide, Set<? extends FaultTarget> otherSide);

    /**
     * Cuts the network between one node, or one {@link Zone} of nodes, and all other servers of the cluster. Clients still reach it.
     *
     * <p>A Kafka broker that has lost its connection to ZooKeeper still answers its clients, with old metadata.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     * @throws UnsupportedOperationException if the cluster's engine cannot cut links
     */
    Fault isolate(FaultTarget node);

    /**
     * Delays everything that other nodes and clients send to a node, or into a {@link Zone}. If messages to a quorum node take longer than a
     * quarter of {@code zookeeper.session.timeout.ms}, brokers lose their sessions and no longer lead partitions. That timeout is 200 ms here, and 18,000 ms
     * in Kafka. In this case, the log has a warning.
     *
     * @param latency how much later the data arrives; more than zero
     * @throws IllegalArgumentException if the node does not belong to this cluster
     * @throws UnsupportedOperationException if the cluster's engine cannot slow down links
     */
    Fault lag(FaultTarget node, Duration latency);

    /**
     * Resets the connections of all clients, and refuses new connections at all nodes until the fault is closed. So a test can keep the outage until
     * the client gives up. The nodes still reach one another. {@link Fault#timesFired} is 1 from the start.
     *
     * @throws UnsupportedOperationException if the cluster's engine cannot disturb links
     */
    Fault outage();

    /**
     * Selects the network path from one node to another, in this direction only, for a fault such as {@code cut()}. A {@link Zone} stands for each
     * of its nodes.
     *
     * @throws IllegalArgumentException if both ends are the same, or one of them does not belong to this cluster
     */
    LinkFaults link(FaultTarget from, FaultTarget to);

    /**
     * Selects the network paths between two nodes, in both directions, for a fault such as {@code cut()}.
     *
     * @throws IllegalArgumentException if both ends are the same, or one of them does not belong to this cluster
     */
    LinkFaults between(FaultTarget one, FaultTarget other);

    /** Selects all clients of this cluster, so that a network fault can hit their connections, as in {@code clients().to(node).cut()}. */
    Clients clients();

    /**
     * Selects the disk of a node for a fault, as in {@code disk(node).full()}.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    DiskFaults disk(FaultTarget node);

    /**
     * Selects the wall clock of a node for a fault, as in {@code clock(node).ahead(time)}.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    ClockFaults clock(FaultTarget node);

    /**
     * Selects the TLS certificate of a node as the target of a fault, as in {@code certificate(node).expired()}.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    CertificateFaults certificate(FaultTarget node);

    /**
     * Returns a sequence of random faults that you can configure and then start; the same seed gives the same faults.
     *
     * @param seed selects the faults and their nodes
     */
    FaultSchedule schedule(long seed);

    /** Ends all faults that are in force. */
    void heal();

    /** {@return the faults that are in force, oldest first} */
    List<Fault> active();
}
