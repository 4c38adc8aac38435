package io.embeddedcluster.world;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;
import java.util.List;
import java.util.Set;

/** The faults of all clusters and links of a {@link World}. Only the testkit implements this interface. Threading: any thread. */
public interface WorldFaults {

    /**
     * Splits the network between two groups: no data passes between them, in either direction, until the fault is closed. A group can have nodes
     * and zones of any cluster, links to services, and the {@link #clients}. Between two clusters, the fault fires only if a node calls the other cluster, or if
     * a client uses a {@link ClusterLink}.
     *
     * <p>Kafka's servers never call Redis's servers, for example, so a split between them would stop no data. Split the
     * servers from the {@link #clients} instead.
     *
     * @throws IllegalArgumentException if a group is empty, or if a member is in both groups or does not belong to this world
     * @throws UnsupportedOperationException if the engine of a cluster cannot cut links
     */
    Fault split(Set<? extends FaultTarget> oneSide, Set<? extends FaultTarget> otherSide);

    /** {@return all clients of all clusters and links, as one side of a split} */
    FaultTarget clients();

    /**
     * Returns a schedule of random faults for all clusters and links, which has not started yet. It injects one fault at a time.
     *
     * @param seed selects the cluster or the link of each fault, its kind and its node
     */
    FaultSchedule schedule(long seed);

    /** {@return the faults that are in force, cluster by cluster} */
    List<Fault> active();

    /** Closes all faults that are in force. */
    void heal();

    /**
     * Selects a moment of the application's work.
     *
     * <p>The name of a moment can end with a method of your application, as in {@code UPDATE jobs in Worker.book}. The
     * fault then hits only the requests of this method. To recognize the method, an ordinary test loads the testkit's
     * Java agent. To select the requests of all methods, leave the method out, as in {@code UPDATE jobs}.
     *
     * @param moment as an exploration names it, such as {@code OFFSET_COMMIT of group shipping by shipper} or {@code EFFECT shipped by shipper}
     */
    MomentFaults at(String moment);
}
