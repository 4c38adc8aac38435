package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.journal.NodeJournal;
import io.embeddedcluster.internal.kafka.log.AppendResult;
import io.embeddedcluster.internal.kafka.log.ProducedBatch;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.replica.LeaderReplica;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Appends produced batches to the partitions that this broker leads, and waits for their replication. */
public final class ReplicaAppender {

    /** Acknowledge when every in-sync replica has the records. */
    public static final short ACKS_ALL = -1;

    private final Host host;
    private final HostedReplicas replicas;
    private final EffectRunner effects;
    private final PendingReplication pending;
    private final DelayedOperations delayed;

    ReplicaAppender(
            Host host,
            HostedReplicas replicas,
            EffectRunner effects,
            PendingReplication pending,
            DelayedOperations delayed) {
        this.host = host;
        this.replicas = replicas;
        this.effects = effects;
        this.pending = pending;
        this.delayed = delayed;
    }

    /**
     * Appends the batch of one partition.
     *
     * @param acks 0, 1 or {@link #ACKS_ALL}
     */
    public ProduceResult append(TopicPartition topicPartition, ProducedBatch batch, short acks) {
        HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
        HostedReplica hosted = lookup.replicaOrNull();
        if (hosted == null) {
            return refused(topicPartition, lookup.error(), -1);
        }
        LeaderReplica leader = hosted.replica().leader().orElse(null);
        if (leader == null) {
            return refused(topicPartition, ErrorCode.NOT_LEADER_OR_FOLLOWER, -1);
        }
        ErrorCode error = leader.checkAppend(acks);
        if (error != ErrorCode.NONE) {
            return refused(topicPartition, error, startOffsetFor(error, hosted));
        }
        try {
            return append(hosted, leader, batch);
        } catch (DiskException e) {
            host.journal().record("append-failed", "topicPartition=" + topicPartition + " " + e.getMessage());
            return ProduceResult.Refused.of(ErrorCode.KAFKA_STORAGE_ERROR);
        }
    }

    /** Appends one record with the present time, as a producer without idempotence would send it. */
    public ProduceResult appendRecord(TopicPartition topicPartition, ByteBuffer key, ByteBuffer value) {
        RecordBatchBuilder batch = new RecordBatchBuilder().add(host.clock().wallMillis(), key, value, List.of());
        return append(topicPartition, ProducedBatch.ofClient(batch.build()), ACKS_ALL);
    }

    private ProduceResult append(HostedReplica hosted, LeaderReplica leader, ProducedBatch batch) {
        AppendResult result = hosted.log()
                .appendAsLeader(batch, leader.leaderEpoch(), host.clock().wallMillis());
        return result.fold(appended -> appended(hosted, leader, appended), rejected -> refused(hosted, rejected));
    }

    private ProduceResult refused(TopicPartition topicPartition, ErrorCode error, long startOffset) {
        host.journal().record("batch-refused", "topicPartition=" + topicPartition + " error=" + error);
        return new ProduceResult.Refused(error, "", List.of(), startOffset);
    }

    private ProduceResult refused(HostedReplica hosted, AppendResult.Rejected rejected) {
        journal(host.journal(), hosted.topicPartition(), rejected);
        return new ProduceResult.Refused(
                rejected.error(),
                // As in Kafka, the answer has a message only for errors of single records.
                rejected.recordErrors().isEmpty() ? "" : rejected.message(),
                rejected.recordErrors(),
                startOffsetFor(rejected.error(), hosted));
    }

    /** Records in the journal why a batch is refused. The producer gets only the error code. */
    public static void journal(NodeJournal journal, TopicPartition topicPartition, AppendResult.Rejected rejected) {
        journal.record(
                "batch-refused",
                "topicPartition=" + topicPartition + " error=" + rejected.error() + " " + rejected.message());
    }

    /** As in Kafka, the answer has no log start offset for the errors that Kafka expects of an append. */
    private static long startOffsetFor(ErrorCode error, HostedReplica hosted) {
        return switch (error) {
            case NOT_LEADER_OR_FOLLOWER,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    MESSAGE_TOO_LARGE,
                    RECORD_LIST_TOO_LARGE,
                    CORRUPT_MESSAGE,
                    KAFKA_STORAGE_ERROR -> -1;
            default -> hosted.log().startOffset();
        };
    }

    private ProduceResult appended(HostedReplica hosted, LeaderReplica leader, AppendResult.Appended appended) {
        if (!appended.isDuplicate()) {
            hosted.wakeFollowers();
            delayed.wake(hosted.topicPartition());
            hosted.log().whenConfirmed(hosted.log().endOffset(), () -> confirmed(hosted, leader));
        }
        return new ProduceResult.Appended(
                appended, leader.leaderEpoch(), hosted.log().startOffset());
    }

    private void confirmed(HostedReplica hosted, LeaderReplica leader) {
        if (hosted.replica().leader().filter(leader::equals).isPresent()) {
            effects.run(hosted, leader.onAppended(host.clock().millis()));
        }
    }

    /** {@return NONE if this broker leads the partition, and otherwise the error for a producer} */
    public ErrorCode checkLeadership(TopicPartition topicPartition) {
        HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
        HostedReplica hosted = lookup.replicaOrNull();
        if (hosted == null) {
            return lookup.error();
        }
        return hosted.replica().leader().isPresent() ? ErrorCode.NONE : ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /** {@return whether this broker hosts the partition, and the producer has a transaction of this epoch open there} */
    public boolean isInTransaction(TopicPartition topicPartition, long producerId, short producerEpoch) {
        HostedReplica hosted = replicas.lookup(topicPartition).replicaOrNull();
        return hosted != null && hosted.log().producers().isInTransaction(producerId, producerEpoch);
    }

    /**
     * {@return whether the producer's transaction of an earlier epoch is still open in the partition, so that its marker is about to come}
     */
    public boolean awaitsMarkerBefore(TopicPartition topicPartition, long producerId, short producerEpoch) {
        HostedReplica hosted = replicas.lookup(topicPartition).replicaOrNull();
        return hosted != null
                && hosted.log().transactions().isOpen(producerId)
                && hosted.log().producers().isBeforeEpoch(producerId, producerEpoch);
    }

    /** {@return whether the partition has a batch of the producer's current epoch} */
    public boolean knowsSequence(TopicPartition topicPartition, long producerId) {
        HostedReplica hosted = replicas.lookup(topicPartition).replicaOrNull();
        return hosted != null
                && hosted.log().producers().lastSequence(producerId).isPresent();
    }

    /** {@return the offset of the marker that ended the producer's last transaction in the partition; empty if there was none} */
    public OptionalLong lastMarker(TopicPartition topicPartition, long producerId) {
        HostedReplica hosted = replicas.lookup(topicPartition).replicaOrNull();
        return hosted == null
                ? OptionalLong.empty()
                : hosted.log().transactions().lastMarker(producerId);
    }

    /**
     * Waits until an appended batch may be acknowledged. With acks=1 this is when the batch is flushed, if the topic asks for a flush. With
     * acks=all it is when the batch is replicated.
     *
     * @param acks 1 or {@link #ACKS_ALL}
     * @param callback called once, possibly at once: NONE, NOT_ENOUGH_REPLICAS_AFTER_APPEND or NOT_LEADER_OR_FOLLOWER
     * @return a function that cancels the wait, so that the callback is not called
     */
    public Runnable awaitAcknowledgement(
            TopicPartition topicPartition, ProduceResult.Appended appended, short acks, Consumer<ErrorCode> callback) {
        long end = appended.appended().lastOffset() + 1;
        if (acks == ACKS_ALL) {
            return awaitReplication(topicPartition, appended.leaderEpoch(), end, callback);
        }
        return leading(topicPartition, appended.leaderEpoch())
                .map(hosted -> hosted.log().whenConfirmed(end, () -> callback.accept(ErrorCode.NONE)))
                .orElseGet(() -> refuse(callback));
    }

    /**
     * Waits until all records before an offset are replicated, while this broker leads in this leader epoch.
     *
     * @param endOffset exclusive
     * @param callback as for {@link #awaitAcknowledgement}
     * @return the same as {@link #awaitAcknowledgement}
     */
    public Runnable awaitReplication(
            TopicPartition topicPartition, int leaderEpoch, long endOffset, Consumer<ErrorCode> callback) {
        HostedReplica hosted = leading(topicPartition, leaderEpoch).orElse(null);
        LeaderReplica leader = hosted == null ? null : hosted.replica().leader().orElse(null);
        if (hosted == null || leader == null) {
            return refuse(callback);
        }
        long ticket = pending.add(callback);
        effects.run(hosted, leader.awaitReplication(ticket, endOffset));
        return () -> {
            pending.forget(ticket);
            leader.abandon(ticket);
        };
    }

    private Optional<HostedReplica> leading(TopicPartition topicPartition, int leaderEpoch) {
        return Optional.ofNullable(replicas.lookup(topicPartition).replicaOrNull())
                .filter(hosted -> hosted.replica()
                        .leader()
                        .filter(leader -> leader.leaderEpoch() == leaderEpoch)
                        .isPresent());
    }

    private static Runnable refuse(Consumer<ErrorCode> callback) {
        callback.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        return () -> {};
    }
}
