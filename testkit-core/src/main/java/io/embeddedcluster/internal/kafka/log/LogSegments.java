package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one log, in the order of their offsets and without a gap. Records are appended to the last one, the active segment. There
 * is always an active segment.
 *
 * <p>As with Kafka's defaults, an append is not synced. A segment is synced when the next one begins. The last segment is synced at a clean
 * shutdown.
 *
 * <p>Threading: confined to the broker's event loop.
 */
final class LogSegments {

    private final LogFiles files;
    private final NavigableMap<Long, LogSegment> byBaseOffset = new TreeMap<>();
    /** The last segment. A field, because each fetch reads the end offset of each of its partitions, perhaps thousands. */
    private @Nullable LogSegment active;

    /** Creates no segment. The caller must then call {@link #load} or {@link #begin}. */
    LogSegments(LogFiles files) {
        this.files = files;
    }

    /** Begins a new log. */
    void begin() {
        add(files.segment(0));
    }

    /**
     * Loads the segments on disk. Deletes everything from the first unreadable batch on.
     *
     * @param checksCrc whether to verify checksums; not needed after a clean shutdown
     * @param startOffset the start of the log if there is no segment: all segments may have been deleted
     * @return the number of bytes that were cut off
     */
    long load(boolean checksCrc, long startOffset) {
        long lostBytes = 0;
        for (long baseOffset : files.segmentOffsets()) {
            LogSegment segment = files.segment(baseOffset);
            boolean follows = byBaseOffset.isEmpty() || (lostBytes == 0 && endOffset() == baseOffset);
            if (follows) {
                add(segment);
                lostBytes += segment.load(checksCrc);
            } else {
                // Records after a gap were never acknowledged by this log as a whole.
                lostBytes += segment.sizeBytes();
                files.deleteSegment(baseOffset);
            }
        }
        if (byBaseOffset.isEmpty()) {
            add(files.segment(startOffset));
        }
        if (checksCrc) {
            // The sync at the end of a full segment may not have finished before the crash.
            byBaseOffset.headMap(byBaseOffset.lastKey()).values().forEach(full -> full.sync(files.onSynced()));
        }
        return lostBytes;
    }

    /** {@return the first offset of the first segment} */
    long baseOffset() {
        return byBaseOffset.firstKey();
    }

    /** {@return the offset after the last record; exclusive} */
    long endOffset() {
        return active().endOffset();
    }

    long sizeBytes() {
        return all().stream().mapToLong(LogSegment::sizeBytes).sum();
    }

    /** {@return an unmodifiable view of all segments, sorted by offset} */
    Collection<LogSegment> all() {
        return Collections.unmodifiableCollection(byBaseOffset.values());
    }

    /** {@return the end of the part of the log that would survive a power loss; exclusive} Counts whole segments from the first one on. */
    long durableEndOffset() {
        return all().stream()
                .takeWhile(LogSegment::isDurable)
                .reduce((before, last) -> last)
                .map(LogSegment::endOffset)
                .orElse(baseOffset());
    }

    /** {@return a view of each segment for retention and compaction, sorted by offset} */
    List<SegmentView> views() {
        return all().stream().map(LogSegment::view).toList();
    }

    /** {@return the segment that contains the offset; the active segment for the log end offset} */
    LogSegment holding(long offset) {
        return offset >= active().baseOffset()
                ? active()
                : byBaseOffset.floorEntry(offset).getValue();
    }

    private LogSegment active() {
        return Objects.requireNonNull(active);
    }

    private void add(LogSegment last) {
        byBaseOffset.put(last.baseOffset(), last);
        active = last;
    }

    /** Appends batches that are consecutive in the buffer, from its position on. Writes as few times as the segments allow. */
    void append(ByteBuffer bytes, List<RecordBatch> batches, SegmentLimits limits) {
        int position = bytes.position();
        int from = 0;
        while (from < batches.size()) {
            RecordBatch first = batches.get(from);
            if (!limits.allow(first, active().sizeBytes(), active().firstTimestamp())) {
                roll();
            }
            LogSegment segment = active();
            long firstTimestamp = segment.sizeBytes() == 0 ? first.maxTimestamp() : segment.firstTimestamp();
            int to = from + 1;
            int size = first.sizeBytes();
            while (to < batches.size()
                    && limits.allow(batches.get(to), (long) segment.sizeBytes() + size, firstTimestamp)) {
                size += batches.get(to).sizeBytes();
                to++;
            }
            segment.append(bytes.slice(position, size), batches.subList(from, to));
            position += size;
            from = to;
        }
    }

    // Reference kafka#logs-and-memory: Without `flush.messages`, a broker syncs a log to its disk only at the end of a
    // segment and at a shutdown. So `broker.powerLoss()` loses all records since the last sync. In production, this
    // would be the worst case.
    private void roll() {
        LogSegment full = active();
        full.sync(files.onSynced());
        add(files.segment(full.endOffset()));
    }

    /** {@return the start of the log after its oldest segments are deleted} Begins a new segment if all segments are to be deleted. */
    long endOffsetOf(int oldestSegments) {
        if (oldestSegments == byBaseOffset.size()) {
            roll();
        }
        return all().stream().skip(oldestSegments).findFirst().orElseThrow().baseOffset();
    }

    /** Deletes the segments that end at this offset or before it, except the active segment. */
    void deleteBefore(long offset) {
        while (byBaseOffset.size() > 1 && byBaseOffset.firstEntry().getValue().endOffset() <= offset) {
            files.deleteSegment(byBaseOffset.pollFirstEntry().getKey());
        }
    }

    /** Truncates the log before the batch that contains the offset. The offset must be after the first offset of the first segment. */
    void truncateTo(long offset) {
        while (byBaseOffset.lastKey() >= offset) {
            files.deleteSegment(byBaseOffset.pollLastEntry().getKey());
        }
        active = byBaseOffset.lastEntry().getValue();
        active().truncateTo(offset);
        // Otherwise a power loss could bring the truncated records back, below a high watermark that was synced later.
        active().sync(files.onSynced());
    }

    /** Deletes all segments, and begins an empty one at this offset. */
    void restartAt(long offset) {
        byBaseOffset.keySet().forEach(files::deleteSegment);
        byBaseOffset.clear();
        add(files.segment(offset));
    }

    void syncActive(DiskFile.SyncCallback synced) {
        active().sync(synced);
    }

    /** Passes the header of each batch, in order. A transaction marker is passed with its record. */
    void forEachHeader(Consumer<RecordBatch> action) {
        for (LogSegment segment : all()) {
            for (int i = 0; i < segment.batchCount(); i++) {
                RecordBatch header = segment.header(i);
                action.accept(header.isControl() ? segment.batch(i) : header);
            }
        }
    }
}
