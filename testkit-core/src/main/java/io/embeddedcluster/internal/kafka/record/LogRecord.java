package io.embeddedcluster.internal.kafka.record;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One record of a batch.
 *
 * @param offset the record's offset
 * @param timestamp the timestamp in milliseconds since 1970, or -1 for none
 * @param sequence the idempotent producer's sequence, or -1 for none
 * @param key the key's bytes; may be null
 * @param value the value's bytes; null is a tombstone on a compacted topic
 * @param headers the headers, in the order in which the producer sent them
 */
public record LogRecord(
        long offset,
        long timestamp,
        int sequence,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<RecordHeader> headers) {

    /** Keeps its own copy of the list of headers. */
    public LogRecord {
        headers = List.copyOf(headers);
    }

    /** {@return a checksum of the key and the value; the same for copies of a record} */
    public int checksum() {
        CRC32C checksum = new CRC32C();
        for (ByteBuffer part : Arrays.asList(key, value)) {
            checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, part == null ? -1 : part.remaining()));
            if (part != null) {
                checksum.update(part.duplicate());
            }
        }
        return (int) checksum.getValue();
    }
}
