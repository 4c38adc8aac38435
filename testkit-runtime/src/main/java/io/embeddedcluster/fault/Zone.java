package io.embeddedcluster.fault;

import java.util.List;

/**
 * The nodes of one rack, which fail together. A zone is also a target of {@link ClusterFaults#isolate}, {@link ClusterFaults#split}, {@link
 * ClusterFaults#lag} and of the faults of links. Such a fault hits the nodes that the zone has at that moment.
 *
 * <p>Only the testkit implements this interface. Threading: as {@link ClusterNode}.
 */
public interface Zone extends FaultTarget {

    /** {@return the rack, as the configs {@code broker.rack} and {@code client.rack} name it} The zone {@code zone-a} has the rack {@code a}. */
    String rack();

    /** {@return the nodes of this zone, running or not: the brokers, then the quorum nodes} */
    List<ClusterNode> nodes();

    /**
     * Kills each running node of the zone.
     *
     * @throws IllegalStateException if all nodes are down
     */
    void kill();

    /**
     * Starts each node of the zone that is down.
     *
     * @throws IllegalStateException if all nodes run
     */
    void start();

    /**
     * Freezes each running node of the zone.
     *
     * @throws IllegalStateException if all nodes are down or paused
     */
    void pause();

    /**
     * Lets each paused node of the zone go on.
     *
     * @throws IllegalStateException if no node is paused
     */
    void resume();
}
