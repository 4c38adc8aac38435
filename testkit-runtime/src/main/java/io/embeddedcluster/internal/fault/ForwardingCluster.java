package io.embeddedcluster.internal.fault;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;

/** The methods that the clusters of all systems have. The handle of one system extends this class. */
public abstract class ForwardingCluster implements RunningCluster {

    private final RunningCluster cluster;

    /** Passes each call on to this cluster. */
    protected ForwardingCluster(RunningCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public long seed() {
        return cluster.seed();
    }

    @Override
    public List<ClusterNode> nodes() {
        return cluster.nodes();
    }

    @Override
    public Await await() {
        return cluster.await();
    }

    @Override
    public Journal journal() {
        return cluster.journal();
    }

    @Override
    public History history() {
        return cluster.history();
    }

    @Override
    public CheckResult check() {
        return cluster.check();
    }

    @Override
    public String describe() {
        return cluster.describe();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
