package io.embeddedcluster.internal.kafka.record;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of each record in one batch that a leader checks. Creates no objects for the records, so a long record needs no memory.
 *
 * <p>Finds the same damage as Kafka. Kafka reads a compressed record field by field, and does not compare the record's length with its
 * fields. {@link #isContradictory} returns whether the two differ.
 *
 * <pre>{@code
 * try (RecordScan scan = new RecordScan(batch, limit)) {
 *     while (scan.next()) { … scan.offset() … }
 * }
 * }</pre>
 */
public final class RecordScan implements AutoCloseable {

    /** How many bytes are decompressed at once. */
    private static final int WINDOW_BYTES = 16 << 10;

    private final RecordBatch batch;
    private final int maxDecompressedBytes;
    private final @Nullable InputStream decompressed;

    /** The bytes to read next are {@code window[at, end)}. {@code bytesBefore} counts the bytes that were read before this window. */
    private final byte[] window;

    private int at;
    private int end;
    private long bytesBefore;
    private int count;
    private long offset;
    private long timestamp;
    private int keyBytes;
    private int valueBytes;
    private boolean isContradictory;

    /**
     * Begins before the first record.
     *
     * @param maxDecompressedBytes {@code max.decompressed.message.bytes}: the maximum length of a record in a compressed batch
     * @throws RecordFormatException if the batch cannot be decompressed
     */
    public RecordScan(RecordBatch batch, int maxDecompressedBytes) {
        this.batch = batch;
        this.maxDecompressedBytes = maxDecompressedBytes;
        Compression compression = batch.requireCompression();
        ByteBuffer payload = batch.payload();
        if (compression == Compression.NONE) {
            decompressed = null;
            window = payload.array();
            at = payload.arrayOffset();
            end = at + payload.remaining();
        } else {
            decompressed = open(compression, payload);
            window = new byte[WINDOW_BYTES];
        }
    }

    private InputStream open(Compression compression, ByteBuffer payload) {
        try {
            return compression.open(
                    new ByteArrayInputStream(payload.array(), payload.arrayOffset(), payload.remaining()));
        } catch (IOException e) {
            throw undecompressable(e);
        }
    }

    /**
     * Moves to the next record.
     *
     * @return false if there is no further record
     * @throws RecordFormatException if the record does not match the format
     */
    public boolean next() {
        if (count == batch.recordCount()) {
            return false;
        }
        try {
            readRecord();
            count++;
            if (count == batch.recordCount() && read() >= 0) {
                throw invalid("batch has bytes after its " + count + " records");
            }
        } catch (IOException e) {
            throw undecompressable(e);
        }
        return true;
    }

    /** {@return the offset of this record} */
    public long offset() {
        return offset;
    }

    /** {@return the timestamp of this record} */
    public long timestamp() {
        return timestamp;
    }

    /** {@return the length of this record's key, negative if it has none} */
    public int keyBytes() {
        return keyBytes;
    }

    /** {@return the length of this record's value, negative if it has none} */
    public int valueBytes() {
        return valueBytes;
    }

    // Reference kafka#answers: compressed records with wrong lengths | sometimes accepted | INVALID_RECORD
    /** {@return whether the fields of a compressed record were longer or shorter than its stated length, so that no client can read it} */
    public boolean isContradictory() {
        return isContradictory;
    }

    private void readRecord() throws IOException {
        int size = readInt();
        boolean isPlain = decompressed == null;
        if (size < 0 || size > (isPlain ? end - at : maxDecompressedBytes)) {
            throw invalid("record " + count + " has a size of " + size + " bytes");
        }
        long start = position();
        read(); // the attributes, which are not used
        long timestampDelta = readLong();
        boolean isStampedByLeader = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        timestamp = isStampedByLeader ? batch.maxTimestamp() : batch.baseTimestamp() + timestampDelta;
        offset = batch.baseOffset() + readInt();
        keyBytes = readInt();
        skip(keyBytes);
        valueBytes = readInt();
        skip(valueBytes);
        skipHeaders();
        if (position() - start != size) {
            isContradictory = true;
            if (isPlain) {
                throw invalid("record " + count + " has a size of " + size + " bytes and " + (position() - start));
            }
        }
    }

    private void skipHeaders() throws IOException {
        int headerCount = readInt();
        if (headerCount < 0) {
            throw invalid("record " + count + " has " + headerCount + " headers");
        }
        for (int i = 0; i < headerCount; i++) {
            int nameBytes = readInt();
            if (nameBytes < 0) {
                throw invalid("record " + count + " has a header without a name");
            }
            skip(nameBytes);
            skip(readInt());
        }
    }

    // ---- bytes

    private long position() {
        return bytesBefore + at;
    }

    private int read() throws IOException {
        return at < end || fill() ? window[at++] & 0xff : -1;
    }

    private void skip(int bytes) throws IOException {
        int left = bytes;
        while (left > 0) {
            if (at == end && !fill()) {
                throw invalid("batch ends within record " + count);
            }
            int part = Math.min(left, end - at);
            at += part;
            left -= part;
        }
    }

    private boolean fill() throws IOException {
        if (decompressed == null) {
            return false;
        }
        int filled = decompressed.read(window, 0, window.length);
        if (filled <= 0) {
            return false;
        }
        bytesBefore += end;
        at = 0;
        end = filled;
        return true;
    }

    private int readInt() throws IOException {
        int raw = (int) readUnsigned(28);
        return (raw >>> 1) ^ -(raw & 1);
    }

    private long readLong() throws IOException {
        long raw = readUnsigned(63);
        return (raw >>> 1) ^ -(raw & 1);
    }

    /** Reads a number with seven bits in each byte, the lowest bits first. */
    private long readUnsigned(int maxShift) throws IOException {
        long raw = 0;
        for (int shift = 0; shift <= maxShift; shift += 7) {
            int next = read();
            if (next < 0) {
                throw invalid("batch ends after " + count + " records (expected: " + batch.recordCount() + ")");
            }
            raw |= (next & 0x7fL) << shift;
            if (next < 0x80) {
                return raw;
            }
        }
        throw invalid("record " + count + " has a number that is too long");
    }

    private static RecordFormatException invalid(String message) {
        return new RecordFormatException(ErrorCode.INVALID_RECORD, message);
    }

    /** Kafka has no special protocol error for this. */
    private RecordFormatException undecompressable(IOException problem) {
        return new RecordFormatException(
                ErrorCode.UNKNOWN_SERVER_ERROR,
                "batch of " + batch.requireCompression() + " " + problem.getMessage(),
                problem);
    }

    @Override
    public void close() {
        if (decompressed != null) {
            try {
                decompressed.close();
            } catch (IOException e) {
                throw undecompressable(e);
            }
        }
    }
}
