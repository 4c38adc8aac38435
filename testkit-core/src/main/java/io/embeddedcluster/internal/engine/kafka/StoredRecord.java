package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record in the log of a partition.
 *
 * @param offset the offset in the partition
 * @param timestampMillis milliseconds since 1970
 * @param producerId the id of the idempotent producer that wrote the record; -1 if the producer was not idempotent
 * @param key the bytes of the key, or null if there is none; do not change them
 * @param value the bytes of the value, or null if there is none; do not change them
 * @param visibility whether a {@code read_committed} consumer gets the record
 */
public record StoredRecord(
        long offset,
        long timestampMillis,
        long producerId,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        Visibility visibility) {

    /** Says whether a {@code read_committed} consumer gets a record. */
    public enum Visibility {
        VISIBLE,
        ABORTED,
        /** The record is at or after the last stable offset. The first such record belongs to an open transaction. */
        UNSTABLE
    }

    /** {@return the records in the batches before this offset, without the markers of transactions} */
    public static List<StoredRecord> before(long end, List<RecordBatch> all) {
        List<RecordBatch> batches =
                all.stream().filter(batch -> batch.lastOffset() < end).toList();
        BatchFate[] fates = BatchFate.of(batches);
        List<StoredRecord> records = new ArrayList<>();
        boolean isStable = true;
        for (int index = 0; index < batches.size(); index++) {
            isStable &= fates[index] != BatchFate.OPEN;
            if (fates[index] != BatchFate.MARKER) {
                Visibility ifStable = fates[index].isValid() ? Visibility.VISIBLE : Visibility.ABORTED;
                records.addAll(of(batches.get(index), isStable ? ifStable : Visibility.UNSTABLE));
            }
        }
        return records;
    }

    private static List<StoredRecord> of(RecordBatch batch, Visibility visibility) {
        return batch.records().stream()
                .map(record -> new StoredRecord(
                        record.offset(),
                        record.timestamp(),
                        batch.producerId(),
                        record.key(),
                        record.value(),
                        visibility))
                .toList();
    }
}
