package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * Cleans the segments of one log, and stores the offset up to which it is clean.
 *
 * <p>Some batches stay without records, because their headers are needed. As in Kafka, the last batch of each idempotent producer stays,
 * because it has the producer's epoch and sequence. This cleaner keeps the last such batch in the cleaned part of the log, because later
 * batches may be truncated. It also keeps the first batch of each leader epoch, which shows at which offset two logs diverge. The last batch of each
 * segment stays too: without it, a cleaned segment would look like a segment that lost its end.
 *
 * <p>Threading: confined to the broker's event loop. Cleaning a log blocks the event loop until it has ended.
 */
final class LogCleaner {

    /**
     * The size of the log segments that one round of compaction reads. The limit is a quarter of the heap if that is
     * less. A single segment above the limit is never compacted, and the event log {@code cluster.journal()} gets the
     * entry {@code log-not-cleaned}.
     */
    @Limit("Kafka")
    private static final int MOST_DIRTY_BYTES = 1 << 30;

    private final LogFiles files;
    private final LogSegments segments;
    private final ProducerStates producers;
    /** Exclusive end of the clean part of the log. */
    private long cleanedOffset;

    LogCleaner(LogFiles files, LogSegments segments, ProducerStates producers) {
        this.files = files;
        this.segments = segments;
        this.producers = producers;
    }

    void load() {
        cleanedOffset = files.storedCleanedOffset();
        if (cleanedOffset > segments.endOffset()) {
            cleanedOffset = 0;
            files.storeCleanedOffset(0); // otherwise it would apply again when the log has grown
        }
    }

    /** The log was truncated. Records that are appended after its new end are dirty. */
    void truncateTo(long endOffset) {
        if (endOffset < cleanedOffset) {
            cleanedOffset = endOffset;
            files.storeCleanedOffset(cleanedOffset);
        }
    }

    /**
     * Cleans the log if that is due.
     *
     * @param stableEnd exclusive end of the committed records before the first open transaction
     * @param announced called before anything is deleted, with the exclusive end of the part to clean
     * @return the exclusive end of the cleaned part; empty if no cleaning was due
     * @throws RecordFormatException if a batch cannot be read; this batch, and all records that it may replace, stay in the log
     */
    OptionalLong cleanIfDue(Compaction compaction, long stableEnd, long nowMillis, LongConsumer announced) {
        // A newer value must be durable before the older value is deleted.
        long cleanableEnd = Math.min(stableEnd, segments.durableEndOffset());
        OptionalLong end = compaction.endToClean(segments.views(), cleanedOffset, cleanableEnd, nowMillis).stream()
                .map(this::endThatFits)
                .findFirst();
        if (end.isPresent()) {
            BatchCleaner cleaner = new BatchCleaner(
                    nowMillis,
                    compaction.deleteRetentionMillis(),
                    producers.transactions().abortedBetween(0, end.getAsLong()));
            segments.all().stream()
                    .filter(segment -> segment.endOffset() > cleanedOffset && segment.baseOffset() < end.getAsLong())
                    .flatMap(segment -> segment.batches().stream())
                    .forEach(cleaner::learn);
            announced.accept(end.getAsLong());
            clean(cleaner, end.getAsLong());
            cleanedOffset = end.getAsLong();
            files.storeCleanedOffset(cleanedOffset);
        }
        return end;
    }

    /** {@return the end of the dirty segments before this offset that one cleaning can keep in the heap} */
    private long endThatFits(long dueEnd) {
        long end = cleanedOffset;
        long leftBytes = HeapShare.limitOfOne(MOST_DIRTY_BYTES);
        for (LogSegment segment : segments.all()) {
            if (segment.endOffset() > cleanedOffset && segment.baseOffset() < dueEnd) {
                leftBytes -= segment.sizeBytes();
                end = leftBytes < 0 ? end : segment.endOffset();
            }
        }
        if (end == cleanedOffset) {
            throw new RecordFormatException(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "a segment needs more than a quarter of the heap (expected: a smaller segment.bytes, or a larger -Xmx)");
        }
        return end;
    }

    // Cleans the oldest segment first. If power is lost at any moment, no older value of a key then outlives its
    // tombstone.
    private void clean(BatchCleaner cleaner, long end) {
        Map<Long, RecordBatch> lastOfProducers = lastOfProducers(end);
        Set<Long> deletedMarkers = new TreeSet<>();
        int epochBefore = RecordBatch.NO_LEADER_EPOCH;
        for (LogSegment segment : segments.all()) {
            if (segment.baseOffset() >= end) {
                break;
            }
            List<RecordBatch> cleaned = new ArrayList<>();
            boolean isChanged = false;
            for (RecordBatch batch : segment.batches()) {
                RecordBatch lastOfProducer = lastOfProducers.get(batch.producerId());
                boolean isNeeded = batch.leaderEpoch() != epochBefore
                        || batch.lastOffset() + 1 == segment.endOffset()
                        || (lastOfProducer != null && lastOfProducer.lastOffset() == batch.lastOffset());
                epochBefore = batch.leaderEpoch();
                Optional<RecordBatch> left = cleaner.clean(batch);
                if (left.isEmpty() && batch.isControl()) {
                    deletedMarkers.add(batch.lastOffset());
                }
                if (left.isEmpty() && isNeeded) {
                    left = Optional.of(batch.recordCount() == 0 ? batch : batch.emptied());
                }
                isChanged |= left.orElse(null) != batch;
                left.ifPresent(cleaned::add);
            }
            if (isChanged) {
                segment.replace(cleaned);
                segment.sync(files.onSynced());
            }
        }
        producers.transactions().forgetMarkers(deletedMarkers);
    }

    /**
     * Returns, for each known producer, the batch with its last sequence before an offset. If the producer has sent nothing in its last
     * epoch, this is the transaction marker that began the epoch.
     */
    private Map<Long, RecordBatch> lastOfProducers(long end) {
        Map<Long, RecordBatch> last = new TreeMap<>();
        segments.forEachHeader(batch -> {
            if (batch.lastOffset() < end && producers.knows(batch.producerId())) {
                last.merge(
                        batch.producerId(),
                        batch,
                        (before, next) -> next.baseSequence() == RecordBatch.NO_SEQUENCE
                                        && next.producerEpoch() == before.producerEpoch()
                                ? before
                                : next);
            }
        });
        return last;
    }
}
