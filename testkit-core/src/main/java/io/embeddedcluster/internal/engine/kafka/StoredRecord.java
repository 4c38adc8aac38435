package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record in the log of a partition.
 *
 * @param offset the offset in the partition
 * @param timestampMillis milliseconds since 1970
 * @param hasLogAppendTime whether the leader has given the timestamp, and not the producer
 * @param leaderEpoch the epoch of the leader that has appended the record; -1 if it is unknown
 * @param producerId the id of the idempotent producer that wrote the record; -1 if the producer was not idempotent
 * @param key the bytes of the key, or null if there is none; do not change them
 * @param value the bytes of the value, or null if there is none; do not change them
 * @param headers in the order in which the producer sent them
 */
public record StoredRecord(
        long offset,
        long timestampMillis,
        boolean hasLogAppendTime,
        int leaderEpoch,
        long producerId,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<Header> headers) {

    /** A header of a record. Do not change its bytes. */
    public record Header(String key, @Nullable ByteBuffer value) {}

    /** {@return a record with the facts that only its batch has} */
    public static StoredRecord of(LogRecord record, TimestampType timestampType, int leaderEpoch, long producerId) {
        return new StoredRecord(
                record.offset(),
                record.timestamp(),
                timestampType == TimestampType.LOG_APPEND_TIME,
                leaderEpoch,
                producerId,
                record.key(),
                record.value(),
                record.headers().stream()
                        .map(header -> new Header(header.key(), header.value()))
                        .toList());
    }
}
