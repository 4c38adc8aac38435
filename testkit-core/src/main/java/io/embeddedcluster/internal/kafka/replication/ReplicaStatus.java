package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replica.LeaderReplica;
import io.embeddedcluster.internal.kafka.replica.Replica;
import java.util.List;

/**
 * A read-only view of one replica on one broker.
 *
 * @param topicPartition the partition
 * @param topicId the topic's id
 * @param isLeader whether this broker believes that it leads
 * @param leaderEpoch the leader epoch of the replica, -1 before the first
 * @param isr the in-sync replicas that the leader knows; empty on a follower
 * @param isIsrChanging whether the leader has proposed another ISR, which may be in force already
 * @param acknowledgesAlone whether this replica leads, and {@code min.insync.replicas} asks for no follower
 * @param logStartOffset the log start offset
 * @param highWatermark the end of the records that this replica knows to be committed; exclusive
 * @param promisedEnd as for {@link io.embeddedcluster.internal.kafka.replica.ReplicaRole#promisedEnd}; exclusive
 * @param logEndOffset the offset of the next record; exclusive end
 * @param sizeBytes the length of the log
 */
public record ReplicaStatus(
        TopicPartition topicPartition,
        Uuid topicId,
        boolean isLeader,
        int leaderEpoch,
        List<Integer> isr,
        boolean isIsrChanging,
        boolean acknowledgesAlone,
        long logStartOffset,
        long highWatermark,
        long promisedEnd,
        long logEndOffset,
        long sizeBytes) {

    /** Keeps its own copy of the list. */
    public ReplicaStatus {
        isr = List.copyOf(isr);
    }

    /** {@return whether this replica leads, in this leader epoch or a later one, and knows all committed records} */
    public boolean isSettledLeader(int epoch) {
        return isLeader && leaderEpoch >= epoch && highWatermark == promisedEnd;
    }

    static ReplicaStatus of(HostedReplica hosted) {
        Replica replica = hosted.replica();
        return new ReplicaStatus(
                hosted.topicPartition(),
                hosted.topicId(),
                replica.leader().isPresent(),
                replica.leaderEpoch(),
                replica.leader().map(LeaderReplica::isr).orElse(List.of()),
                replica.leader().filter(LeaderReplica::isIsrChanging).isPresent(),
                replica.leader().filter(LeaderReplica::acknowledgesAlone).isPresent(),
                hosted.log().startOffset(),
                replica.highWatermark(),
                replica.promisedEnd(),
                hosted.log().endOffset(),
                hosted.log().sizeBytes());
    }
}
