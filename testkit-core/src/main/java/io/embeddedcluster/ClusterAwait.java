package io.embeddedcluster;

import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.ConditionAwait;
import io.embeddedcluster.internal.fault.Durations;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.kafka.KafkaFaults;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for a condition of the cluster, with a deadline in real time. The message of a timeout names the condition and shows the state of
 * the cluster.
 *
 * <p>Immutable. Threading: any thread.
 */
public final class ClusterAwait implements Await {

    private final Cluster cluster;
    private final Duration timeout;

    ClusterAwait(Cluster cluster, Duration timeout) {
        this.cluster = cluster;
        this.timeout = timeout;
    }

    /**
     * Returns the same conditions with another deadline.
     *
     * @param timeout more than zero, at most a hundred years
     */
    @Override
    public ClusterAwait atMost(Duration timeout) {
        Durations.requirePositive("timeout", timeout);
        return new ClusterAwait(cluster, timeout);
    }

    /** {@return conditions about the leader of a partition} */
    public LeaderAwait leaderOf(String topic, int partition) {
        return new LeaderAwait(this, cluster, topic, partition);
    }

    /** {@return conditions about a topic} */
    public TopicAwait topic(String name) {
        return new TopicAwait(this, cluster, name);
    }

    /** {@return conditions about a group of consumers} */
    public GroupAwait group(String id) {
        return new GroupAwait(this, cluster, id);
    }

    /** {@return conditions about a share group} */
    public ShareGroupAwait shareGroup(String id) {
        return new ShareGroupAwait(this, cluster, id);
    }

    /** {@return conditions about the transaction of a transactional id} */
    public TransactionAwait transaction(String id) {
        return new TransactionAwait(this, cluster.transactions(), id);
    }

    /**
     * Waits until the broker is registered in its current run, so that the cluster knows that it is alive.
     *
     * @throws IllegalArgumentException if the broker does not belong to this cluster
     */
    public void registered(Broker broker) {
        FaultInjector.requireAmong(cluster.nodes(), broker);
        until(broker + " is registered", () -> cluster.metadataViews().isRegistered(broker));
    }

    /** Waits until there is a controller that runs and has taken up its role. */
    public void controller() {
        KafkaFaults.requireBrokers((KafkaEngine) ClusterParts.of(cluster).engine());
        until("there is a controller", cluster.metadataViews()::hasController);
    }

    /** Waits until all nodes run, all brokers are registered, each partition has a leader, and all replicas are in sync. */
    @Override
    public void isRecovered() {
        until("all nodes have recovered", ClusterParts.of(cluster).target()::hasRecovered);
    }

    /** Waits until the ensemble has a leader. */
    public void quorumLeader() {
        until("the ensemble has a leader", () -> succeeds(cluster::quorumLeader));
    }

    /**
     * Waits for any condition.
     *
     * @param what the condition in words, for example {@code "all orders are shipped"}
     * @throws ClusterStateException if the condition did not become true in time, the cluster was closed, or this thread was interrupted; the
     *     thread then stays interrupted
     */
    @Override
    public void until(String what, BooleanSupplier condition) {
        until(what, condition, () -> "");
    }

    @Override
    public void isAtRest() {
        ConditionAwait.of(cluster).atMost(timeout).isAtRest();
    }

    /** Waits for a condition. The message of a timeout shows {@code state} before the state of the cluster. */
    void until(String what, BooleanSupplier condition, Supplier<String> state) {
        boolean isTrue;
        try {
            isTrue = Polling.await(what, timeout, () -> {
                if (cluster.isClosed()) {
                    throw new ClusterStateException("waited until " + what + ", but the cluster was closed");
                }
                return condition.getAsBoolean();
            });
        } catch (EngineException e) {
            throw new ClusterStateException(e.getMessage() + "\n" + cluster.describe(), e);
        }
        if (!isTrue) {
            String shown = state.get();
            throw new ClusterStateException(
                    "waited " + DurationText.of(timeout) + " until " + what + ", in vain\n" + shown
                            + (shown.isEmpty() ? "" : "\n") + cluster.describe(),
                    new DeadlineException());
        }
    }

    private static boolean succeeds(Runnable question) {
        try {
            question.run();
            return true;
        } catch (ClusterStateException notYet) {
            return false;
        }
    }
}
