package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One file of a log, with whole batches in the order of their offsets, and an index of their positions. The index is only in memory, and is
 * rebuilt when the file is loaded. Offsets may be missing after compaction.
 */
final class LogSegment {

    private static final int LEAST_INDEX_LENGTH = 16;
    private static final int INDEX_ENTRY_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private final DiskFile file;
    private final long baseOffset;
    private long endOffset;
    private int batchCount;
    /** Rises with each change of the file, so that the end of a sync shows whether the file has changed since the sync began. */
    private long changeCount;

    private boolean isDurable;
    private long[] lastOffsets = {}; // most of a cluster's partitions, which may be thousands, stay empty
    private long[] maxTimestamps = {};
    private int[] positions = {};

    LogSegment(DiskFile file, long baseOffset) {
        this.file = file;
        this.baseOffset = baseOffset;
        endOffset = baseOffset;
    }

    /**
     * Indexes the batches of the file. Truncates the file before the first batch that is incomplete, corrupt, or has a wrong offset.
     *
     * @param checksCrc whether to verify checksums; not needed after a clean shutdown
     * @return the number of bytes that were cut off
     */
    long load(boolean checksCrc) {
        long length = file.length();
        int position = 0;
        while (length - position >= RecordBatch.HEADER_BYTES) {
            RecordBatch batch = intactBatchAt(position, length, checksCrc);
            if (batch == null) {
                break;
            }
            index(batch, position);
            position += batch.sizeBytes();
        }
        if (position < length) {
            file.truncate(position);
        }
        isDurable = !checksCrc;
        return length - position;
    }

    private @Nullable RecordBatch intactBatchAt(int position, long fileLength, boolean checksCrc) {
        ByteBuffer header = file.read(position, RecordBatch.HEADER_BYTES);
        long size;
        try {
            size = RecordBatch.sizeAt(header, 0);
        } catch (RecordFormatException e) {
            return null;
        }
        if (size < RecordBatch.HEADER_BYTES || size > fileLength - position) {
            return null;
        }
        RecordBatch batch = new RecordBatch(file.read(position, (int) size));
        boolean isInPlace =
                batch.magic() == RecordBatch.MAGIC && batch.baseOffset() >= endOffset && batch.lastOffsetDelta() >= 0;
        return isInPlace && (!checksCrc || batch.isIntact()) ? batch : null;
    }

    long baseOffset() {
        return baseOffset;
    }

    /** {@return the offset after the last record; exclusive} */
    long endOffset() {
        return endOffset;
    }

    int sizeBytes() {
        return (int) file.length();
    }

    int batchCount() {
        return batchCount;
    }

    /** {@return the largest timestamp of the first batch, or -1} */
    long firstTimestamp() {
        return batchCount == 0 ? RecordBatch.NO_TIMESTAMP : maxTimestamps[0];
    }

    SegmentView view() {
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        for (int i = 0; i < batchCount; i++) {
            maxTimestamp = Math.max(maxTimestamp, maxTimestamps[i]);
        }
        return new SegmentView(baseOffset, endOffset, sizeBytes(), firstTimestamp(), maxTimestamp);
    }

    long maxTimestamp(int index) {
        return maxTimestamps[index];
    }

    RecordBatch batch(int index) {
        return new RecordBatch(file.read(positions[index], positionAfter(index) - positions[index]));
    }

    /** {@return all batches} */
    List<RecordBatch> batches() {
        return IntStream.range(0, batchCount).mapToObj(this::batch).toList();
    }

    /** Replaces all batches in one step. The new last batch must end at the same offset as the old one. */
    void replace(List<RecordBatch> batches) {
        ByteBuffer bytes = ByteBuffer.allocate(
                batches.stream().mapToInt(RecordBatch::sizeBytes).sum());
        batches.forEach(batch -> bytes.put(batch.bytes()));
        file.replace(bytes.flip());
        changed();
        batchCount = 0;
        int position = 0;
        for (RecordBatch batch : batches) {
            index(batch, position);
            position += batch.sizeBytes();
        }
    }

    /** {@return the batch's header as a batch without its records} */
    RecordBatch header(int index) {
        return new RecordBatch(file.read(positions[index], RecordBatch.HEADER_BYTES));
    }

    /** Appends consecutive batches. The first must continue the segment. */
    void append(ByteBuffer bytes, List<RecordBatch> batches) {
        int position = sizeBytes();
        file.append(batches.size() == 1 ? new ByteBuffer[] {bytes} : parts(bytes, batches));
        changed();
        for (RecordBatch batch : batches) {
            index(batch, position);
            position += batch.sizeBytes();
        }
    }

    /** {@return the bytes, with each large batch in a buffer of its own, because the disks of the replicas share equal buffers} */
    private static ByteBuffer[] parts(ByteBuffer bytes, List<RecordBatch> batches) {
        List<ByteBuffer> parts = new ArrayList<>();
        int start = bytes.position();
        int end = start;
        for (RecordBatch batch : batches) {
            int size = batch.sizeBytes();
            if (size >= DiskFile.LEAST_SHARED_BYTES) {
                if (end > start) {
                    parts.add(bytes.slice(start, end - start));
                }
                parts.add(bytes.slice(end, size));
                start = end + size;
            }
            end += size;
        }
        if (end > start) {
            parts.add(bytes.slice(start, end - start));
        }
        return parts.toArray(ByteBuffer[]::new);
    }

    // Reference kafka#answers: a fetch whose last batch does not fit into the response | the response has the first
    // bytes of this batch | the response lacks this batch
    /**
     * Finds whole batches, starting with the batch that contains the offset.
     *
     * @param offset an offset in this segment
     * @param maxBytes the maximum length; if {@code atLeastOneBatch} is set, the first batch may be longer
     * @param limitOffset limits the read to batches that end at this offset or before it; exclusive
     */
    LogRead read(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) {
        int first = indexOf(offset);
        int start = positions[first];
        int end = start;
        long nextOffset = offset;
        for (int i = first; i < batchCount && endOffset(i) <= limitOffset; i++) {
            boolean fits = positionAfter(i) - start <= maxBytes;
            if (!fits && !(atLeastOneBatch && i == first)) {
                break;
            }
            end = positionAfter(i);
            nextOffset = endOffset(i);
        }
        int size = end - start;
        return new LogRead(
                ErrorCode.NONE, size, nextOffset, endOffset < limitOffset, () -> file.readParts(start, size));
    }

    /** Truncates the segment before the batch that contains the offset. */
    void truncateTo(long offset) {
        if (offset >= endOffset) {
            return;
        }
        int first = indexOf(offset);
        endOffset = first == 0 ? baseOffset : lastOffsets[first - 1] + 1;
        file.truncate(positions[first]);
        changed();
        batchCount = first;
    }

    void sync(DiskFile.SyncCallback callback) {
        long changes = changeCount;
        file.sync(failure -> {
            isDurable |= failure == null && changes == changeCount;
            callback.synced(failure);
        });
    }

    /** {@return whether all of this segment would survive a power loss} */
    boolean isDurable() {
        return isDurable;
    }

    private void changed() {
        changeCount++;
        isDurable = false;
    }

    /** Returns the index of the batch that contains an offset of this segment, or of the next batch if compaction has deleted it. */
    private int indexOf(long offset) {
        int found = Arrays.binarySearch(lastOffsets, 0, batchCount, offset);
        return found >= 0 ? found : -found - 1;
    }

    private long endOffset(int index) {
        return lastOffsets[index] + 1;
    }

    private int positionAfter(int index) {
        return index + 1 < batchCount ? positions[index + 1] : sizeBytes();
    }

    private void index(RecordBatch batch, int position) {
        if (batchCount == positions.length) {
            int length = Math.max(LEAST_INDEX_LENGTH, batchCount + batchCount / 2);
            file.countIndex((length - batchCount) * INDEX_ENTRY_BYTES);
            lastOffsets = Arrays.copyOf(lastOffsets, length);
            maxTimestamps = Arrays.copyOf(maxTimestamps, length);
            positions = Arrays.copyOf(positions, length);
        }
        lastOffsets[batchCount] = batch.lastOffset();
        maxTimestamps[batchCount] = batch.maxTimestamp();
        positions[batchCount] = position;
        batchCount++;
        endOffset = batch.lastOffset() + 1;
    }
}
