package io.embeddedcluster.internal.junit.cluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.UnfiredFaults;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;

/**
 * Removes the faults that tests leave in force on their cluster, and brings back the nodes that they have stopped or paused. Faults from before
 * the first test, for example from a {@code @BeforeAll} method, stay. If several tests run on the cluster at the same time, it is not known which test injected a fault. Then the faults stay
 * until the last of these tests has ended.
 *
 * <p>Threading: any thread.
 */
public final class FaultCleanup {

    private final RunningCluster cluster;
    private final NodeRecovery recovery;
    private int runningTests;
    private Runnable forgetEarlierTests = () -> {};
    private List<Fault> older = List.of();
    private List<? extends ClusterNode> absentBefore = List.of();

    FaultCleanup(RunningCluster cluster, NodeRecovery recovery) {
        this.cluster = cluster;
        this.recovery = recovery;
    }

    /** Counts one more test that uses the cluster. */
    public synchronized void testBegins() {
        if (runningTests++ == 0) {
            recovery.bringBack();
            forgetEarlierTests.run();
            older = cluster.faults().active();
            absentBefore = absent();
        }
        unfired().testBegins();
    }

    /** {@return a complaint for each fault of the test that has not fired} The thread of each test calls this once, before {@link #testEnds}. */
    public List<String> takeUnfired() {
        return unfired().testEnds();
    }

    /** As {@link #takeUnfired}, for the faults that the thread of a class has injected outside its tests. */
    public List<String> takeUnfiredOfClass() {
        return unfired().takeOfThisThread();
    }

    private UnfiredFaults unfired() {
        return ClusterParts.of(cluster).active().unfired();
    }

    /**
     * Counts one test less. After the last test, removes the faults that the tests have left.
     *
     * @param keepsNodes whether the next test expects the nodes and their data as this test leaves them
     */
    public synchronized void testEnds(boolean keepsNodes) {
        if (--runningTests == 0) {
            cluster.faults().active().stream()
                    .filter(fault -> !older.contains(fault))
                    .forEach(Fault::close);
            ClusterParts.of(cluster).active().allowEmptyChecks(false);
            Engine engine = ClusterParts.of(cluster).engine();
            forgetEarlierTests = keepsNodes ? engine::forgetEarlierFindings : engine::forgetEarlierTests;
            if (!keepsNodes) {
                recovery.bringBackLater(absent().stream()
                        .filter(node -> !absentBefore.contains(node))
                        .toList());
            }
        }
    }

    private List<? extends ClusterNode> absent() {
        return cluster.nodes().stream()
                .filter(node -> !node.isRunning() || node.isPaused())
                .toList();
    }
}
