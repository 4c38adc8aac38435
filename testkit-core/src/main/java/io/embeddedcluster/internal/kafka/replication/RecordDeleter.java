package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.judge.promise.RecordsDeleted;
import io.embeddedcluster.internal.kafka.log.LogConfig;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.observer.NodeObserver;

/**
 * Deletes the first records of partitions that this broker leads, for DeleteRecords. Followers delete them when the answer to their next
 * fetch has the new log start offset.
 */
public final class RecordDeleter {

    private final HostedReplicas replicas;
    private final DelayedOperations delayed;
    private final NodeObserver observer;

    RecordDeleter(HostedReplicas replicas, DelayedOperations delayed, NodeObserver observer) {
        this.replicas = replicas;
        this.delayed = delayed;
        this.observer = observer;
    }

    /**
     * Deletes the records before an offset from this broker's replica.
     *
     * @param offset exclusive; -1 for all committed records
     */
    public RecordDeletion delete(TopicPartition topicPartition, long offset) {
        return delete(topicPartition, offset, false);
    }

    /** As above, for a coordinator, which may delete the records of its internal topic. */
    public void deleteForBroker(TopicPartition topicPartition, long offset) {
        delete(topicPartition, offset, true);
    }

    private RecordDeletion delete(TopicPartition topicPartition, long offset, boolean isForBroker) {
        HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
        HostedReplica hosted = lookup.replicaOrNull();
        if (hosted == null || hosted.replica().leader().isEmpty()) {
            return RecordDeletion.refused(hosted == null ? lookup.error() : ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        if (!isForBroker && TopicName.isInternal(topicPartition.topic())) {
            return RecordDeletion.refused(ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        LogConfig config = hosted.log().config();
        if (config.compaction().isOn() && !config.retention().isOn()) {
            return RecordDeletion.refused(ErrorCode.POLICY_VIOLATION);
        }
        long highWatermark = hosted.replica().highWatermark();
        long before = offset == -1 ? highWatermark : offset;
        if (before < 0 || before > highWatermark) {
            return RecordDeletion.refused(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        // The event comes first: if the broker dies during the deletion, a later check must not report these records as
        // lost.
        observer.tell(new RecordsDeleted(
                hosted.topicId().toString(),
                topicPartition.partition(),
                Math.max(before, hosted.log().startOffset())));
        hosted.log().raiseStartOffset(before);
        hosted.wakeFollowers();
        delayed.wake(topicPartition); // waiting fetches of followers return the new log start offset
        return progress(topicPartition, new RecordDeletion(ErrorCode.NONE, before, -1));
    }

    /** Returns the current progress of a deletion. */
    public RecordDeletion progress(TopicPartition topicPartition, RecordDeletion begun) {
        if (begun.error() != ErrorCode.NONE) {
            return begun;
        }
        HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
        HostedReplica hosted = lookup.replicaOrNull();
        if (hosted == null) {
            return RecordDeletion.refused(lookup.error());
        }
        return hosted.replica()
                .leader()
                .map(leader -> begun.offset() == 0 ? 0 : leader.lowWatermark())
                .map(lowWatermark -> new RecordDeletion(ErrorCode.NONE, begun.offset(), lowWatermark))
                .orElseGet(() -> RecordDeletion.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }
}
