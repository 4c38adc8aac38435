package io.embeddedcluster.internal.handle;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.Node;
import io.embeddedcluster.PartitionView;
import io.embeddedcluster.ReplicaView;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Faults;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.internal.engine.ClusterHandle;
import io.embeddedcluster.internal.engine.kafka.KafkaHistory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adapts a {@link Cluster} to the interface that the JUnit extension and the stand-alone program use for every system. Threading: any
 * thread.
 */
public record KafkaHandle(Cluster cluster) implements ClusterHandle {

    @Override
    public long seed() {
        return cluster.seed();
    }

    @Override
    public String describe() {
        return cluster.describe();
    }

    @Override
    public Journal journal() {
        return cluster.journal();
    }

    @Override
    public Optional<History> recordedHistory() {
        return cluster.supports(EngineCapability.HISTORY)
                ? Optional.of(cluster.history()).filter(History::isRecording)
                : Optional.empty();
    }

    @Override
    public Faults faults() {
        return cluster.faults();
    }

    @Override
    public List<Node> nodes() {
        return cluster.nodes();
    }

    /** Starts quorum nodes before brokers, because brokers are their clients. Then waits until the brokers are registered and in sync. */
    @Override
    public void restart(List<? extends ClusterNode> absent) {
        List<Broker> brokers =
                cluster.brokers().stream().filter(absent::contains).toList();
        Stream.concat(cluster.quorum().stream().filter(absent::contains), brokers.stream())
                .filter(node -> !node.isRunning())
                .forEach(Node::start);
        brokers.forEach(cluster.await()::registered);
        if (!brokers.isEmpty()) {
            cluster.await()
                    .until(
                            brokers + " are in sync",
                            () -> cluster.topics().stream()
                                    .flatMap(topic -> topic.partitions().stream())
                                    .allMatch(KafkaHandle::hasRecovered));
        }
    }

    /** Other brokers may stay down. Then the partition can lack a leader, and only its running replicas can be in sync. */
    private static boolean hasRecovered(PartitionView partition) {
        List<Integer> running = partition.replicas().stream()
                .filter(ReplicaView::isRunning)
                .map(ReplicaView::broker)
                .toList();
        return running.size() == partition.replicas().size()
                ? partition.isFullyInSync()
                : partition.leader().isEmpty() || partition.isr().containsAll(running);
    }

    @Override
    public CheckResult check() {
        return cluster.check();
    }

    /** Fails if this thread has asked for the checks of effects, and has run none of them. */
    public void requireNoUnusedChecks() {
        if (cluster.supports(EngineCapability.HISTORY) && cluster.history() instanceof KafkaHistory history) {
            history.unusedChecks().requireNoneOfThisThread();
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
