package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.Groups;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** Counts the records of the application's topics, without markers and without aborted or open transactions. Threading: any thread but an event loop. */
record TopicCounts(BrokerLogs logs, Groups groups) {

    /**
     * The records of one partition.
     *
     * @param storedCount also counts each offset that retention or compaction has removed
     * @param offsets of the records that the log still has
     */
    private record Contents(TopicPartition partition, long storedCount, List<Long> offsets) {

        static Contents of(TopicPartition partition, BrokerLogs.LogPart log) {
            List<RecordBatch> batches = log.content().batches().stream()
                    .filter(batch -> batch.lastOffset() < log.end())
                    .toList();
            BatchFate[] fates = BatchFate.of(batches);
            long storedCount = log.end();
            List<Long> offsets = new ArrayList<>();
            for (int index = 0; index < fates.length; index++) {
                RecordBatch batch = batches.get(index);
                if (fates[index].isValid()) {
                    batch.records().forEach(record -> offsets.add(record.offset()));
                } else {
                    storedCount -= batch.lastOffset() - batch.baseOffset() + 1;
                }
            }
            return new Contents(partition, storedCount, offsets);
        }

        long waitingCount(Map<TopicPartition, LongPredicate> finished) {
            LongPredicate isFinished = finished.getOrDefault(partition, offset -> false);
            return offsets.stream().filter(offset -> !isFinished.test(offset)).count();
        }
    }

    /** {@return the counts of each topic; empty if the leader of a partition does not answer} */
    Map<Place, MessageCounts> of(ClusterMetadata metadata) {
        List<Map<TopicPartition, LongPredicate>> progress =
                groups.groups().stream().map(this::finishedOffsets).toList();
        Map<Place, MessageCounts> counts = new TreeMap<>();
        for (ClusterMetadata.Topic topic : metadata.topics().values()) {
            if (topic.isOfApplication()) {
                List<Contents> partitions = topic.partitions().stream()
                        .flatMap(partition -> read(topic.name(), partition).stream())
                        .toList();
                if (partitions.size() < topic.partitions().size()) {
                    return Map.of();
                }
                counts.put(Place.topic(topic.name()), count(topic.name(), partitions, progress));
            }
        }
        return Collections.unmodifiableMap(counts);
    }

    /** {@return for each partition that a group reads or has read, which offsets the group has finished} */
    private Map<TopicPartition, LongPredicate> finishedOffsets(GroupState group) {
        Map<TopicPartition, LongPredicate> finished = new HashMap<>();
        group.members().stream()
                .flatMap(member -> member.assignment().stream())
                .forEach(own -> finished.put(new TopicPartition(own.topic(), own.partition()), offset -> false));
        for (GroupState.Committed commit : group.committed()) {
            finished.put(new TopicPartition(commit.topic(), commit.partition()), offset -> offset < commit.offset());
        }
        if (group.isShareGroup()) {
            for (SharePartitionState share :
                    groups.sharePartitions(group.groupId()).orElse(List.of())) {
                finished.put(new TopicPartition(share.topic(), share.partition()), share::isFinished);
            }
        }
        return finished;
    }

    private Optional<Contents> read(String topic, ClusterMetadata.Partition partition) {
        TopicPartition name = new TopicPartition(topic, partition.number());
        return partition.leader().stream()
                .boxed()
                .findFirst()
                .flatMap(leader -> logs.wholeLeaderLog(leader, name))
                .map(log -> Contents.of(name, log));
    }

    private static MessageCounts count(
            String topic, List<Contents> partitions, List<Map<TopicPartition, LongPredicate>> progress) {
        long largestLag = progress.stream()
                .filter(finished ->
                        finished.keySet().stream().anyMatch(read -> read.topic().equals(topic)))
                .mapToLong(finished -> partitions.stream()
                        .mapToLong(partition -> partition.waitingCount(finished))
                        .sum())
                .max()
                .orElse(0);
        return new MessageCounts(
                partitions.stream().mapToLong(Contents::storedCount).sum(), largestLag);
    }
}
