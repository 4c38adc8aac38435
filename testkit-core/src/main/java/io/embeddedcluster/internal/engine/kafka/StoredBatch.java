package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Some records in the log of a partition, which are not yet decoded.
 *
 * @param lastOffset no record has a higher offset
 * @param producerId as in {@link StoredRecord}
 * @param count the number of the records; at least 1
 * @param records decodes the records at each call
 */
public record StoredBatch(
        long lastOffset, long producerId, Visibility visibility, int count, Supplier<List<StoredRecord>> records) {

    /** Says whether a {@code read_committed} consumer gets a record. */
    public enum Visibility {
        VISIBLE,
        ABORTED,
        /** The record is at or after the last stable offset. The first such record belongs to an open transaction. */
        UNSTABLE
    }

    /** {@return the batches with records before this offset, without the markers of transactions} */
    public static List<StoredBatch> before(long end, List<RecordBatch> all) {
        List<RecordBatch> batches =
                all.stream().filter(batch -> batch.lastOffset() < end).toList();
        BatchFate[] fates = BatchFate.of(batches);
        List<StoredBatch> stored = new ArrayList<>();
        boolean isStable = true;
        for (int index = 0; index < batches.size(); index++) {
            isStable &= fates[index] != BatchFate.OPEN;
            if (fates[index] != BatchFate.MARKER && batches.get(index).recordCount() > 0) {
                Visibility ifStable = fates[index].isValid() ? Visibility.VISIBLE : Visibility.ABORTED;
                stored.add(of(batches.get(index), isStable ? ifStable : Visibility.UNSTABLE));
            }
        }
        return stored;
    }

    private static StoredBatch of(RecordBatch batch, Visibility visibility) {
        return new StoredBatch(
                batch.lastOffset(),
                batch.producerId(),
                visibility,
                batch.recordCount(),
                () -> batch.records().stream()
                        .map(record ->
                                StoredRecord.of(record, batch.timestampType(), batch.leaderEpoch(), batch.producerId()))
                        .toList());
    }

    /** {@return the part of a log from its start offset on} This offset can lie within the first batch. */
    public static List<StoredBatch> from(long startOffset, List<StoredBatch> all) {
        List<StoredBatch> kept = new ArrayList<>(all);
        kept.removeIf(batch -> batch.lastOffset() < startOffset);
        if (startOffset > 0 && !kept.isEmpty()) {
            StoredBatch first = kept.removeFirst();
            List<StoredRecord> rest = first.records().get().stream()
                    .filter(record -> record.offset() >= startOffset)
                    .toList();
            if (!rest.isEmpty()) {
                kept.addFirst(new StoredBatch(
                        first.lastOffset(), first.producerId(), first.visibility(), rest.size(), () -> rest));
            }
        }
        return kept;
    }

    /** {@return a record that a consumer has read} */
    public static StoredBatch of(StoredRecord record, Visibility visibility) {
        return new StoredBatch(record.offset(), record.producerId(), visibility, 1, () -> List.of(record));
    }
}
