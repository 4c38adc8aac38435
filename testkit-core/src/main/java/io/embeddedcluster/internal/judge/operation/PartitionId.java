package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.List;
import java.util.stream.Collectors;

/** A partition. If a topic is deleted and created again, its partitions have other ids. */
public record PartitionId(String topic, Uuid topicId, int partition) {

    /** {@return the partitions with commas between them} */
    static String list(List<PartitionId> partitions) {
        return partitions.stream().map(PartitionId::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
