package io.embeddedcluster.internal.kafka.handler.records;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replication.ReplicaRead;

/** A partition that a Fetch request reads, with the result of the last read. */
final class WantedPartition {

    final FetchKey key;
    final TopicPartition topicPartition;
    final PartitionFetch fetch;
    ReplicaRead read = ReplicaRead.NOT_YET;

    WantedPartition(FetchKey key, TopicPartition topicPartition, PartitionFetch fetch) {
        this.key = key;
        this.topicPartition = topicPartition;
        this.fetch = fetch;
    }

    boolean hasRecords() {
        return read.records().sizeBytes() > 0;
    }
}
