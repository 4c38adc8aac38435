package io.embeddedcluster.fault;

/**
 * Injects network faults between a node and all clients of the cluster; {@code faults().clients()} returns this type.
 * For example, {@code faults.split(Set.of(faults.clients()), Set.of(broker))} splits the broker from the clients, but
 * not from the other nodes.
 *
 * <p>A client can still open a connection across a split, because the operating system accepts it. The client receives no data.
 *
 * <p>Threading: as {@link ClusterFaults}.
 */
public interface Clients extends FaultTarget {

    /**
     * Selects the data that the clients send to a node, for a network fault such as {@code latency(time)}.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    LinkFaults to(FaultTarget node);

    /**
     * Selects the data that a node sends to the clients, for a network fault such as {@code latency(time)}.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    LinkFaults from(FaultTarget node);

    /**
     * Refuses new connections of clients to a node, as if no server listened on its port. Open connections stay, and nodes can still
     * connect. {@link Fault#timesFired} is 1 from the start: the operating system refuses the connections, so the testkit cannot count
     * them.
     *
     * @throws IllegalArgumentException if the node does not belong to this cluster
     */
    Fault refusedBy(FaultTarget node);

    /**
     * Ignores new connections of clients to a node, so that each client waits until its own timeout. On Linux, the connection does not
     * open. On Windows and macOS, the connection opens and gets no answer. Otherwise as {@link #refusedBy}.
     */
    Fault ignoredBy(FaultTarget node);
}
