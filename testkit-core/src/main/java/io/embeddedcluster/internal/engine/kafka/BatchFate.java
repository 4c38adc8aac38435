package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.kafka.log.TransactionMarker;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What has become of the records of a batch. */
public enum BatchFate {
    /** The batch is in no transaction. */
    PLAIN,
    COMMITTED,
    ABORTED,
    OPEN,
    /** The batch ends a transaction, and has no records of clients. */
    MARKER;

    /** {@return whether an application should process the records} */
    public boolean isValid() {
        return this == PLAIN || this == COMMITTED;
    }

    /** {@return the fate of each batch of a log, which the next marker of its producer decides} */
    public static BatchFate[] of(List<RecordBatch> batches) {
        BatchFate[] fates = new BatchFate[batches.size()];
        Map<Long, BatchFate> nextMarkers = new HashMap<>();
        for (int i = batches.size() - 1; i >= 0; i--) {
            RecordBatch batch = batches.get(i);
            if (batch.isControl()) {
                // Compaction can leave an empty batch in the place of a marker.
                if (batch.recordCount() > 0) {
                    nextMarkers.put(
                            batch.producerId(), TransactionMarker.in(batch).isCommit() ? COMMITTED : ABORTED);
                }
                fates[i] = MARKER;
            } else {
                fates[i] = batch.isTransactional() && batch.recordCount() > 0
                        ? nextMarkers.getOrDefault(batch.producerId(), OPEN)
                        : PLAIN;
            }
        }
        return fates;
    }
}
