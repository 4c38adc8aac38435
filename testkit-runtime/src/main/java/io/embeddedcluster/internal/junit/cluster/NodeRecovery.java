package io.embeddedcluster.internal.junit.cluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;

/**
 * Repairs a cluster that several tests use. The next test finds the nodes running that a test has stopped. The next class finds all nodes running, and no fault in force. If several classes use
 * the cluster at the same time, one of them may need a node to be down. Then the repair waits until the last of these classes has ended.
 *
 * <p>Threading: any thread.
 */
public final class NodeRecovery {

    private static final Log LOGGER = Log.of(NodeRecovery.class);

    private final RunningCluster cluster;
    private List<? extends ClusterNode> awaited = List.of();
    private int runningClasses;
    private boolean isClosed;

    /** Begins without a class. */
    public NodeRecovery(RunningCluster cluster) {
        this.cluster = cluster;
    }

    /** Counts one more class that uses the cluster. */
    public synchronized void classBegins() {
        runningClasses++;
    }

    /** Counts one class less. After the last class, repairs the cluster. */
    public synchronized void classEnds() {
        if (--runningClasses == 0) {
            recover();
        }
    }

    /** Remembers the nodes that a test has left down or paused. The last test of a cluster does not have to wait for them. */
    synchronized void bringBackLater(List<? extends ClusterNode> nodes) {
        awaited = nodes;
    }

    /** Starts and resumes the nodes that the previous test has left. That test may have destroyed data that the next test does not need, so a failure is only logged. */
    public synchronized void bringBack() {
        List<? extends ClusterNode> nodes = awaited;
        awaited = List.of();
        if (!nodes.isEmpty() && !isClosed) {
            try {
                revive(nodes);
            } catch (RuntimeException e) {
                LOGGER.warn("the previous test has stopped {}, and the cluster has not recovered", nodes, e);
            }
        }
    }

    synchronized void clusterEnds() {
        isClosed = true;
    }

    /**
     * Removes all faults, starts all stopped nodes, and returns when they take part in the cluster again. Does nothing if the cluster is
     * closed.
     *
     * @throws RuntimeException if a node cannot start, or if the cluster does not recover in time
     */
    public synchronized void recover() {
        if (isClosed) {
            return;
        }
        cluster.faults().active().forEach(Fault::close);
        awaited = List.of();
        revive(cluster.nodes());
    }

    private void revive(List<? extends ClusterNode> nodes) {
        List<? extends ClusterNode> absent = nodes.stream()
                .filter(node -> node.isPaused() || !node.isRunning())
                .toList();
        absent.stream().filter(ClusterNode::isPaused).forEach(ClusterNode::resume);
        ClusterParts.of(cluster).target().restart(absent);
    }
}
