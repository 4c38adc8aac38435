package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.replica.FoundOffset;
import io.embeddedcluster.internal.kafka.replica.OffsetQuery;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replication.FetchParams;
import io.embeddedcluster.internal.kafka.replication.ReplicaRead;
import java.time.Duration;
import java.util.List;

/** Reads the log of a share-partition, as a consumer with the group's isolation level. */
record PartitionSource(ShareContext context, SharePartitionKey key, TopicPartition partition) {

    private static final int FIRST_READ_BYTES = 16 * 1024;
    private static final String BY_DURATION = "by_duration:";

    /** Returns the start offset that {@code share.auto.offset.reset} selects. */
    FoundOffset firstOffset() {
        String reset = context.configOf(key.groupId()).stringValue("share.auto.offset.reset");
        if (!reset.startsWith(BY_DURATION)) {
            return find(reset.equals("earliest") ? OffsetQuery.EARLIEST : OffsetQuery.LATEST);
        }
        long nowMillis = context.host().clock().wallMillis();
        Duration age = Duration.parse(reset.substring(BY_DURATION.length()));
        FoundOffset found = find(age.compareTo(Duration.ofMillis(nowMillis)) > 0 ? 0 : nowMillis - age.toMillis());
        // As in Kafka, fetches fail until the partition has a record that is young enough.
        return found.offset() < 0 && found.error() == ErrorCode.NONE
                ? FoundOffset.refused(ErrorCode.OFFSET_NOT_AVAILABLE)
                : found;
    }

    long logStartOffset() {
        return find(OffsetQuery.EARLIEST).offset();
    }

    private FoundOffset find(long timestamp) {
        return context.replicas().reader().offsetFor(partition, new OffsetQuery(timestamp), -1, true, false, true);
    }

    ReplicaRead read(long offset, int maxBytes) {
        boolean isReadCommitted = context.configOf(key.groupId())
                .stringValue("share.isolation.level")
                .equals("read_committed");
        return context.replicas()
                .reader()
                .forFetch(new FetchParams(-1, -1, false, "", isReadCommitted), true)
                .read(
                        partition,
                        key.topicId(),
                        new PartitionFetch(-1, offset, -1, -1, maxBytes, PartitionFetch.NO_HIGH_WATERMARK),
                        maxBytes,
                        true);
    }

    /** Reads little more than up to an end offset, because a member may allow 50 MB and acquire only 500 records. */
    ReplicaRead read(long offset, long endOffset, int maxBytes) {
        int limit = Math.min(FIRST_READ_BYTES, maxBytes);
        ReplicaRead read = read(offset, limit);
        while (limit < maxBytes && read.records().nextOffset() < endOffset) {
            limit = (int) Math.min(4L * limit, maxBytes);
            read = read(offset, limit);
        }
        return read;
    }

    static List<RecordBatch> batchesOf(ReplicaRead read) {
        return RecordBatch.split(read.records().bytes());
    }
}
