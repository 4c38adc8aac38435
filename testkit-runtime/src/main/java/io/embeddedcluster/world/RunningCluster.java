package io.embeddedcluster.world;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import java.util.List;

/**
 * A running cluster of any system. The handle of each system implements this interface, and adds the questions of its system.
 *
 * <p>Only the testkit implements this interface. Threading: any thread, several at a time.
 */
public interface RunningCluster extends AutoCloseable {

    /** {@return the seed of all random numbers of this cluster} */
    long seed();

    /** {@return all nodes, running or not} */
    List<ClusterNode> nodes();

    /** {@return the faults of this cluster} */
    ClusterFaults faults();

    /** {@return conditions to wait for; the deadline is 30 seconds, unless the test sets another one} */
    Await await();

    /** {@return what happened inside the cluster, in one order} */
    Journal journal();

    /**
     * Returns what the clients have asked and were answered. The history is off unless the test has asked for it.
     *
     * @throws UnsupportedOperationException if the cluster's engine records no history
     */
    History history();

    /**
     * Compares what the nodes have promised to clients with what the nodes have.
     *
     * @return the result, without anomalies
     * @throws io.embeddedcluster.check.CheckFailedError if a promise was broken
     * @throws ClusterStateException if the check cannot ask a node that it needs, or has nothing to compare because no client has written
     * @throws UnsupportedOperationException if the testkit knows no promises of these servers, as behind a link
     */
    CheckResult check();

    /** {@return the state of the cluster in some lines; the first line names the seed} */
    String describe();

    /** Ends every node at once, and frees every port, thread and buffer. A second call does nothing. */
    @Override
    void close();
}
