package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.judge.check.AcknowledgementLedger;
import io.embeddedcluster.internal.judge.check.ClusterTruth;
import io.embeddedcluster.internal.judge.check.EnsembleTruth;
import io.embeddedcluster.internal.judge.check.ReplicaLog;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.List;
import java.util.Optional;

/** Asks our own nodes for the facts that a check needs. Threading: any thread but an event loop. */
record RunningTruth(EmbeddedNodes running, BrokerLogs logs) implements ClusterTruth {

    static RunningTruth of(EmbeddedNodes running) {
        return new RunningTruth(running, new BrokerLogs(running));
    }

    @Override
    public boolean hasBrokers() {
        return !running.brokers().isEmpty();
    }

    @Override
    public boolean hasOtherWork() {
        return running.recording().hasQuorumClients()
                || !running.recording().operations().isEmpty();
    }

    @Override
    public List<Throwable> defects() {
        return running.live().defects();
    }

    @Override
    public AcknowledgementLedger ledger() {
        return running.ledger();
    }

    @Override
    public Optional<MetadataImage> image() {
        return running.image();
    }

    @Override
    public List<MetadataImage> images() {
        return running.images();
    }

    @Override
    public Optional<ReplicaLog> leaderLog(int broker, TopicPartition partition) {
        return logs.leaderLog(broker, partition);
    }

    @Override
    public Optional<ReplicaLog> followerLog(int broker, TopicPartition partition) {
        return logs.followerLog(broker, partition);
    }

    @Override
    public EnsembleTruth ensemble() {
        return new EnsembleQuestions(running).truth();
    }
}
