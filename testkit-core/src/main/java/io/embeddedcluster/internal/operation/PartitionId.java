package io.embeddedcluster.internal.operation;

import io.embeddedcluster.internal.kafka.model.Uuid;

/** A partition. If a topic is deleted and created again, its partitions have other ids. */
public record PartitionId(String topic, Uuid topicId, int partition) {

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
