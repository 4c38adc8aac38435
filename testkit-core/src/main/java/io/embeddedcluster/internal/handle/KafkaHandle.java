package io.embeddedcluster.internal.handle;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.Node;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Faults;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.internal.engine.ClusterHandle;
import io.embeddedcluster.internal.engine.kafka.KafkaHistory;
import java.util.List;
import java.util.Optional;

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

    /**
     * Starts quorum nodes before brokers, because brokers are their clients. If there are brokers, waits until they are registered and all
     * replicas are in sync.
     */
    @Override
    public void restart(List<? extends ClusterNode> stopped) {
        List<Broker> brokers =
                cluster.brokers().stream().filter(stopped::contains).toList();
        cluster.quorum().stream().filter(stopped::contains).forEach(Node::start);
        brokers.forEach(Node::start);
        brokers.forEach(cluster.await()::registered);
        if (!brokers.isEmpty()) {
            cluster.topics()
                    .forEach(topic -> cluster.await().topic(topic.name()).isFullyInSync());
        }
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
