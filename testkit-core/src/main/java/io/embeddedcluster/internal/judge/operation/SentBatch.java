package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * What a history keeps of a batch that a producer has sent.
 *
 * @param baseSequence the sequence of the first record; -1 if the producer is not idempotent
 * @param fingerprint the same for each attempt to send these records, even in another epoch of the producer
 * @param bytes the whole batch if it has at most {@value #MAX_KEPT_BYTES} bytes, and otherwise no bytes
 */
public record SentBatch(ProducerEpoch producer, int baseSequence, int recordCount, long fingerprint, ByteBuffer bytes) {

    /**
     * The size up to which the testkit copies a produced Kafka batch when it records the requests of clients. Larger
     * copies would slow the producer down. So if the brokers lose a larger batch, the testkit does not know its
     * records, and cannot check whether your application has processed each record.
     */
    @Limit("Checks")
    private static final int MAX_KEPT_BYTES = 1_024;

    private static final ByteBuffer NOT_KEPT = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /** {@return the facts about a batch of format 2} */
    public static SentBatch of(RecordBatch batch) {
        CRC32C records = new CRC32C();
        records.update(batch.bytes().position(RecordBatch.HEADER_BYTES));
        return new SentBatch(
                ProducerEpoch.of(batch),
                batch.baseSequence(),
                batch.recordCount(),
                records.getValue() << Integer.SIZE ^ batch.baseTimestamp(),
                batch.sizeBytes() <= MAX_KEPT_BYTES ? batch.bytes() : NOT_KEPT);
    }

    /** {@return whether the history has the bytes of the batch, and the batch belongs to a transaction} */
    public boolean isKeptAndTransactional() {
        return bytes.hasRemaining() && new RecordBatch(bytes).isTransactional();
    }

    /** {@return the records; an empty list if they were not kept, or cannot be read} */
    public List<LogRecord> records() {
        try {
            return bytes.hasRemaining() ? new RecordBatch(bytes).records() : List.of();
        } catch (RecordFormatException malformed) {
            return List.of();
        }
    }
}
