package io.embeddedcluster.internal.judge.check;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The data for the check of one partition.
 *
 * @param topic the name of the topic
 * @param partition the number of the partition
 * @param leader the log of the leader
 * @param followers the logs of the other replicas whose brokers run
 * @param acknowledged the batches that were acknowledged with acks=all, in the order of acknowledgement
 * @param released the records that brokers may have lost because of retention or compaction
 * @param uncleanEpochs the leader epochs that began with an unclean election, which the topic allows
 */
public record PartitionTruth(
        String topic,
        int partition,
        ReplicaLog leader,
        List<ReplicaLog> followers,
        List<AcknowledgedBatch> acknowledged,
        ReleasedRecords released,
        SortedSet<Integer> uncleanEpochs) {

    public PartitionTruth {
        followers = List.copyOf(followers);
        acknowledged = List.copyOf(acknowledged);
        uncleanEpochs = Collections.unmodifiableSortedSet(new TreeSet<>(uncleanEpochs));
    }

    String name() {
        return topic + "-" + partition;
    }
}
