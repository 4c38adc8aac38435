package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The handle of a set of replicas, for any system. Threading: any thread but an event loop. */
public final class ReplicaSetHandle implements ReplicaSet {

    private final RunningCluster cluster;
    private final ReplicaState state;
    private final Supplier<Await> await;

    /** Makes a handle with the deadline of the cluster's waits. */
    public ReplicaSetHandle(RunningCluster cluster, ReplicaState state) {
        this(cluster, state, cluster::await);
    }

    private ReplicaSetHandle(RunningCluster cluster, ReplicaState state, Supplier<Await> await) {
        this.cluster = cluster;
        this.state = state;
        this.await = await;
    }

    @Override
    public ReplicaSet atMost(Duration timeout) {
        Await other = cluster.await().atMost(timeout);
        return new ReplicaSetHandle(cluster, state, () -> other);
    }

    @Override
    public ClusterNode leader() {
        return awaitLeader("has a leader", leader -> true);
    }

    @Override
    public ClusterNode killLeader() {
        ClusterNode leader = leader();
        leader.kill();
        return leader;
    }

    @Override
    public ClusterNode awaitLeaderOtherThan(ClusterNode node) {
        FaultInjector.requireAmong(cluster.nodes(), node);
        return awaitLeader("has a leader other than " + node, leader -> !leader.equals(node));
    }

    private ClusterNode awaitLeader(String what, Predicate<ClusterNode> isWanted) {
        List<ClusterNode> found = new ArrayList<>();
        await.get().until(this + " " + what, () -> {
            state.leader().get().stream()
                    .flatMap(name ->
                            cluster.nodes().stream().filter(node -> node.name().equals(name)))
                    .filter(node -> node.isRunning() && !node.isPaused() && isWanted.test(node))
                    .forEach(found::add);
            return !found.isEmpty();
        });
        return found.get(0);
    }

    @Override
    public void awaitInSync() {
        await.get()
                .until(
                        "all replicas of " + this + " are in sync",
                        state.catchUp().get());
    }

    @Override
    public String toString() {
        return state.name();
    }
}
