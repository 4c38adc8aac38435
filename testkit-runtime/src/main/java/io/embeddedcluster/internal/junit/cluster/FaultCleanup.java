package io.embeddedcluster.internal.junit.cluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Optional;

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
    private boolean haveTestsOverlapped;
    private Runnable forgetEarlierTests = () -> {};
    private List<Fault> older = List.of();
    private List<? extends ClusterNode> absentBefore = List.of();

    FaultCleanup(RunningCluster cluster, NodeRecovery recovery) {
        this.cluster = cluster;
        this.recovery = recovery;
    }

    /** Counts one more test that uses the cluster. */
    public synchronized void testBegins() {
        haveTestsOverlapped = runningTests > 0;
        if (runningTests++ == 0) {
            recovery.bringBack();
            forgetEarlierTests.run();
            older = cluster.faults().active();
            absentBefore = absent();
        }
    }

    /** {@return the failure of a test that has left a fault at a moment unfired} The thread of the test must call this before {@link #testEnds}. */
    public synchronized Optional<AssertionError> unfiredMoment() {
        return ClusterParts.of(cluster)
                .active()
                .takeFailure((fault, thread) ->
                        !older.contains(fault) && (!haveTestsOverlapped || thread.equals(Thread.currentThread())));
    }

    /**
     * Counts one test less. After the last test, removes the faults that the tests have left, and names the faults that never fired.
     *
     * @param keepsNodes whether the next test expects the nodes and their data as this test leaves them
     */
    public synchronized void testEnds(boolean keepsNodes) {
        if (--runningTests == 0) {
            cluster.faults().active().stream()
                    .filter(fault -> !older.contains(fault))
                    .forEach(Fault::close);
            ClusterParts.of(cluster).active().reportEnded();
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
        return ClusterParts.of(cluster).nodes().stream()
                .filter(node -> !node.isRunning() || node.isPaused())
                .toList();
    }
}
