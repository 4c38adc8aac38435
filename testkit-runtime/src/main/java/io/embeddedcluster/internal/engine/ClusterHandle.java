package io.embeddedcluster.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import java.util.List;
import java.util.Optional;

/**
 * A running cluster of any system, as the JUnit extension and the stand-alone program use it.
 *
 * <p>Threading: any thread but an event loop.
 */
public interface ClusterHandle extends AutoCloseable {

    /** {@return the seed of all random numbers of this cluster} */
    long seed();

    /** {@return the state of the cluster as text of a few lines; the first line names the seed} */
    String describe();

    /** {@return what happened inside the cluster} */
    Journal journal();

    /** {@return what the clients did; empty if the nodes do not record it} */
    default Optional<History> recordedHistory() {
        return Optional.empty();
    }

    /** {@return the faults of this cluster} */
    ClusterFaults faults();

    /** {@return all nodes} */
    List<? extends ClusterNode> nodes();

    /**
     * Starts these nodes unless they run already, and returns when they take part in the cluster.
     *
     * @throws RuntimeException if a node cannot be started, or does not take part in time; the message shows the state of the cluster
     */
    default void restart(List<? extends ClusterNode> absent) {
        absent.stream().filter(node -> !node.isRunning()).forEach(ClusterNode::start);
    }

    /** Called between two tests. The cluster no longer reports the losses of data that it reports now. */
    default void forgetEarlierTests() {}

    /**
     * Compares what the nodes promised to clients with what the nodes have.
     *
     * @throws AssertionError if a promise was broken
     */
    CheckResult check();

    /** Ends all nodes and frees all resources. */
    @Override
    void close();
}
