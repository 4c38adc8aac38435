package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.kafka.log.AppendResult.Rejected;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.Compression;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The records for one partition in a Produce request: one record batch, or malformed bytes.
 *
 * @spec https://kafka.apache.org/protocol.html#The_Messages_Produce Kafka protocol guide: Produce
 */
public sealed interface ProducedRecords permits ProducedBatch, ProducedRecords.Malformed {

    /** The first version of Produce that allows Zstandard (KIP-110). */
    short FIRST_VERSION_WITH_ZSTD = 7;

    /** Calls the consumer for this kind of records. */
    void match(Consumer<ProducedBatch> ifBatch, Consumer<Malformed> ifMalformed);

    /**
     * Any partition would refuse these records.
     *
     * @param reason the error and its message
     */
    record Malformed(Rejected reason) implements ProducedRecords {

        @Override
        public void match(Consumer<ProducedBatch> ifBatch, Consumer<Malformed> ifMalformed) {
            ifMalformed.accept(this);
        }
    }

    /**
     * Returns whether the first batch is marked as part of a transaction.
     *
     * @param records the bytes for one partition; null if the request has none
     * @throws RecordFormatException CORRUPT_MESSAGE if they cannot be the beginning of a batch
     */
    static boolean beginTransactionally(@Nullable ByteBuffer records) {
        RecordBatch first = records == null ? null : RecordBatch.at(records, records.position());
        return first != null && first.magic() == RecordBatch.MAGIC && first.isTransactional();
    }

    /**
     * Makes the checks that Kafka makes before it looks at the log, in Kafka's order. There must be exactly one batch, of format 2.
     *
     * @param records the bytes for one partition; null if the request has none
     * @param version the version of the Produce request
     */
    static ProducedRecords parse(@Nullable ByteBuffer records, short version) {
        if (records == null) {
            // Reference kafka#answers: a produce request with null instead of records | no answer | INVALID_RECORD
            return malformed(ErrorCode.INVALID_RECORD, "request has no records");
        }
        try {
            return parseBatch(records, version);
        } catch (RecordFormatException e) {
            return new Malformed(Rejected.of(e));
        }
    }

    private static ProducedRecords parseBatch(ByteBuffer records, short version) {
        RecordBatch batch = RecordBatch.at(records, records.position());
        if (batch == null) {
            return malformed(ErrorCode.INVALID_RECORD, "request has no whole record batch (expected: exactly one)");
        }
        if (batch.magic() != RecordBatch.MAGIC) {
            return malformed(ErrorCode.INVALID_RECORD, "record batch has magic " + batch.magic() + " (expected: 2)");
        }
        if (version < FIRST_VERSION_WITH_ZSTD
                && batch.compression().filter(Compression.ZSTD::equals).isPresent()) {
            return malformed(
                    ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                    "zstd needs Produce version " + FIRST_VERSION_WITH_ZSTD + " (given: " + version + ")");
        }
        if (RecordBatch.at(records, records.position() + batch.sizeBytes()) != null) {
            return malformed(ErrorCode.INVALID_RECORD, "request has several record batches (expected: exactly one)");
        }
        return ProducedBatch.ofClient(batch);
    }

    private static Malformed malformed(ErrorCode error, String message) {
        return new Malformed(Rejected.of(error, message));
    }
}
