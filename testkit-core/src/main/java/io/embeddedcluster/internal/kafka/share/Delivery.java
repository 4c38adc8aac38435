package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.AcquiredRecords;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a ShareFetch gets of one share-partition.
 *
 * @param records whole record batches, which may have records that are not acquired
 */
public record Delivery(ApiError error, Records records, List<AcquiredRecords> acquired) {

    /** Returns a delivery without records. */
    public static Delivery of(ApiError error) {
        return new Delivery(error, Records.NONE, List.of());
    }

    /** Returns the acquired records with the record batches that have them. */
    static Delivery of(List<AcquiredRecords> acquired, List<RecordBatch> read) {
        if (acquired.isEmpty()) {
            return of(ApiError.NONE);
        }
        long first = acquired.get(0).firstOffset();
        long last = acquired.get(acquired.size() - 1).lastOffset();
        return new Delivery(
                ApiError.NONE,
                Records.of(read.stream()
                        .filter(batch -> batch.lastOffset() >= first && batch.baseOffset() <= last)
                        .map(RecordBatch::bytes)
                        .toArray(ByteBuffer[]::new)),
                acquired);
    }

    /** {@return how many offsets are acquired} */
    public long recordCount() {
        return acquired.stream()
                .mapToLong(range -> range.lastOffset() - range.firstOffset() + 1)
                .sum();
    }
}
