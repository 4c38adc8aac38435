package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

// Reference kafka#metadata: If a client deletes the znode of a topic, our brokers stop serving the topic at once, and
// keep its logs. Kafka serves the topic until a restart.
/**
 * The logs on a broker's disk whose partitions are not assigned to this broker.
 *
 * <p>A stray log is deleted only if its topic was deleted, or its partition was assigned to other brokers. If the topic is just missing
 * from the metadata, the log is kept. It is hosted again when the topic is back.
 */
final class StrayLogs {

    private final Host host;
    private final int nodeId;
    private final ReplicaLogs logs;
    /** The topic ids of the stray logs. */
    private final TreeMap<TopicPartition, Uuid> kept = new TreeMap<>();

    private boolean isDiskRead;

    StrayLogs(Host host, int nodeId, ReplicaLogs logs) {
        this.host = host;
        this.nodeId = nodeId;
        this.logs = logs;
    }

    /** {@return the logs of an earlier run that are not assigned to this broker; empty after the first call} */
    SortedMap<TopicPartition, Uuid> leftByAnEarlierRun(MetadataImage newest) {
        SortedMap<TopicPartition, Uuid> left = new TreeMap<>();
        if (!isDiskRead) {
            isDiskRead = true;
            left.putAll(logs.onDisk());
            left.entrySet().removeIf(log -> isAssigned(log.getKey(), log.getValue(), newest));
        }
        return left;
    }

    /** {@return whether this broker is a replica of the partition, and the topic still has this id} */
    boolean isAssigned(TopicPartition topicPartition, Uuid topicId, MetadataImage newest) {
        return newest.topic(topicPartition.topic())
                .filter(topic -> topic.topicId().equals(topicId))
                .flatMap(topic -> topic.partition(topicPartition.partition()))
                .filter(partition -> partition.isReplica(nodeId))
                .isPresent();
    }

    /**
     * Adds stray logs. Deletes all stray logs that the metadata shows as deleted or as moved to other brokers. Returns the deleted ones.
     */
    SortedSet<TopicPartition> add(SortedMap<TopicPartition, Uuid> unassigned, MetadataImage newest) {
        kept.putAll(unassigned);
        SortedSet<TopicPartition> deleted = new TreeSet<>();
        kept.forEach((topicPartition, topicId) -> {
            if (isDeleted(topicPartition, topicId, newest)) {
                logs.delete(topicPartition);
                deleted.add(topicPartition);
            } else if (unassigned.containsKey(topicPartition)) {
                host.journal()
                        .record(
                                "log-kept",
                                "topicPartition=" + topicPartition + " topicId=" + topicId
                                        + ", the topic is missing but was not deleted");
            }
        });
        kept.keySet().removeAll(deleted);
        return deleted;
    }

    /** The partition is assigned to this broker again, in the same topic or in a new one with the same name. */
    void remove(TopicPartition topicPartition) {
        kept.remove(topicPartition);
    }

    private boolean isDeleted(TopicPartition topicPartition, Uuid topicId, MetadataImage newest) {
        boolean isAssignedToOthers = newest.topic(topicId)
                .flatMap(topic -> topic.partition(topicPartition.partition()))
                .filter(partition -> !partition.isReplica(nodeId))
                .isPresent();
        boolean isTopicDeleted = newest.topicDeletions().contains(topicId)
                && newest.topic(topicId).isEmpty();
        return isAssignedToOthers || isTopicDeleted;
    }
}
