package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.judge.promise.SeenOnWire;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;

/** Identifies a batch without a sequence by its records. A broker may change the compression and the timestamps, so the bytes do not. */
final class BatchContents {

    private BatchContents() {}

    /** {@return a checksum of the keys and values, as in {@link SeenOnWire}} */
    static int of(RecordBatch batch) {
        try {
            return batch.hasProducerId()
                    ? SeenOnWire.UNKNOWN
                    : batch.records().stream().map(LogRecord::checksum).toList().hashCode();
        } catch (RecordFormatException withoutItsCodec) {
            return SeenOnWire.UNKNOWN;
        }
    }
}
