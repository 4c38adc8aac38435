package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * The batches that a read has found. Their bytes are read from disk only when {@link #parts()} is called, so a waiting fetch can check
 * often for new records. Valid only until the current task of the event loop ends.
 *
 * @param error NONE, or OFFSET_OUT_OF_RANGE
 * @param sizeBytes the length of the batches
 * @param nextOffset the offset at which to read next: after the last batch, or the requested offset if there is no batch
 * @param isBeforeLaterSegment whether later segments have more records, which need another read
 * @param source reads the bytes
 */
public record LogRead(
        ErrorCode error, int sizeBytes, long nextOffset, boolean isBeforeLaterSegment, Supplier<ByteBuffer[]> source) {

    private static final ByteBuffer[] NO_BYTES = {};

    /** Returns a read that has found nothing. */
    public static LogRead nothingAt(long offset) {
        return new LogRead(ErrorCode.NONE, 0, offset, false, () -> NO_BYTES);
    }

    static LogRead outOfRange(long offset) {
        return new LogRead(ErrorCode.OFFSET_OUT_OF_RANGE, 0, offset, false, () -> NO_BYTES);
    }

    /** {@return whole batches, shared with the log; a buffer may end within a batch, and the first batch may begin before the requested offset} */
    public ByteBuffer[] parts() {
        return source.get();
    }

    /** {@return the {@link #parts} in one buffer, which may be a copy} */
    public ByteBuffer bytes() {
        return Buffers.joined(parts());
    }
}
