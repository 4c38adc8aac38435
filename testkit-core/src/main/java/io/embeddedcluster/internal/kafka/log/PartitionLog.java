package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.host.Disk;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.journal.NodeJournal;
import io.embeddedcluster.internal.kafka.log.AppendResult.Appended;
import io.embeddedcluster.internal.kafka.log.AppendResult.Rejected;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import io.embeddedcluster.internal.kafka.record.TimestampType;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The log of one topic partition on one broker's disk.
 *
 * <p>{@link LogFiles} names its files. Its batches are in {@link LogSegments}, its leader epochs in {@link LeaderEpochCache}, its producers
 * and transactions in {@link ProducerStates}. After a clean shutdown a log is opened as it is. After any other end, opening verifies every
 * checksum and truncates the log before the first incomplete or corrupt batch.
 *
 * <p>Threading: confined to the broker's event loop.
 */
public final class PartitionLog implements LogView {

    private final TopicPartition topicPartition;
    private final NodeJournal journal;
    private final LogFiles files;
    private final LogSegments segments;
    private final LeaderEpochCache epochs;
    private final ProducerStates producers;
    private final Flushes flushes;
    private final LogCleaner cleaner;
    private LogConfig config;
    private long startOffset;

    private PartitionLog(
            TopicPartition topicPartition, LogFiles files, LogConfig config, BrokerRules rules, NodeJournal journal) {
        this.topicPartition = topicPartition;
        this.journal = journal;
        this.files = files;
        this.config = config;
        segments = new LogSegments(files);
        producers = new ProducerStates(files, segments, rules);
        epochs = new LeaderEpochCache(files);
        flushes = new Flushes(segments::syncActive);
        cleaner = new LogCleaner(files, segments, producers);
    }

    /**
     * Opens the log of a partition, or creates an empty one. After a crash, recovers the log.
     *
     * @param onSynced called when a sync of this log ends, with the disk's failure if it failed
     */
    public static PartitionLog open(
            TopicPartition topicPartition,
            Disk disk,
            LogConfig config,
            BrokerRules rules,
            NodeJournal journal,
            DiskFile.SyncCallback onSynced) {
        LogFiles files = new LogFiles(topicPartition, disk, onSynced);
        PartitionLog log = new PartitionLog(topicPartition, files, config, rules, journal);
        if (files.all().isEmpty()) {
            log.segments.begin();
        } else {
            log.load();
        }
        return log;
    }

    /** Deletes all files of a partition's log. The log must not be used any more. */
    public static void delete(TopicPartition topicPartition, Disk disk) {
        new LogFiles(topicPartition, disk, _ -> {}).deleteAll();
    }

    /** {@return the partition} */
    public TopicPartition topicPartition() {
        return topicPartition;
    }

    /** {@return the current settings} */
    public LogConfig config() {
        return config;
    }

    /** Changes the settings. They apply to later appends. */
    public void configure(LogConfig value) {
        config = value;
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public long endOffset() {
        return segments.endOffset();
    }

    @Override
    public long confirmedEndOffset() {
        return flushes.confirmedEnd(endOffset());
    }

    @Override
    public OptionalInt latestEpoch() {
        return epochs.latestEpoch();
    }

    @Override
    public EpochEnd endOffsetFor(int leaderEpoch) {
        return epochs.endOffsetFor(leaderEpoch, endOffset());
    }

    /** {@return the start offset of each leader epoch} */
    public LeaderEpochCache epochs() {
        return epochs;
    }

    /** {@return the state of the producers that have written to this log} */
    public ProducerStates producers() {
        return producers;
    }

    /** {@return the open and the aborted transactions of this log} */
    public TransactionIndex transactions() {
        return producers.transactions();
    }

    /** {@return the length of all segments in bytes} */
    public long sizeBytes() {
        return segments.sizeBytes();
    }

    /**
     * Appends a produced batch as the partition's leader: validates it, gives it offsets and a leader epoch, and recognizes a
     * duplicate. The bytes are copied.
     *
     * @param nowMillis wall-clock time
     */
    public AppendResult appendAsLeader(ProducedBatch produced, int leaderEpoch, long nowMillis) {
        RecordBatch batch;
        try {
            batch = new BatchValidator(topicPartition, config).validate(produced, endOffset(), leaderEpoch, nowMillis);
        } catch (RecordFormatException e) {
            return Rejected.of(e);
        }
        int segmentBytes = config.segments().bytes();
        if (batch.sizeBytes() > segmentBytes) {
            return Rejected.of(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "record batch has " + batch.sizeBytes() + " bytes (segment.bytes: " + segmentBytes + ")");
        }
        Optional<AppendResult> duplicateOrRejected = producers.check(batch);
        if (duplicateOrRejected.isPresent()) {
            return duplicateOrRejected.get();
        }
        append(batch.bytes(), List.of(batch), producers::update);
        boolean isStampedByLeader = config.timestampType() == TimestampType.LOG_APPEND_TIME;
        return new Appended(
                batch.baseOffset(),
                batch.lastOffset(),
                isStampedByLeader ? nowMillis : RecordBatch.NO_TIMESTAMP,
                false);
    }

    /**
     * Appends records that were fetched from the leader, with the offsets that they already have. Leaves out an incomplete last
     * batch, and the batches of later epochs than {@code leaderEpoch}. The bytes are shared.
     *
     * @param leaderEpoch the leader epoch in which this broker asked for the records
     * @return the appended offsets; lastOffset is before baseOffset if nothing was appended. Rejected, with nothing written:
     *     CORRUPT_MESSAGE for a broken batch, OFFSET_OUT_OF_RANGE if the batches begin before the end of this log
     */
    public AppendResult appendAsFollower(ByteBuffer fetched, int leaderEpoch) {
        List<RecordBatch> batches;
        try {
            batches = FetchedBatches.parse(fetched, leaderEpoch, startOffset, endOffset());
        } catch (RecordFormatException e) {
            return Rejected.of(e);
        }
        if (batches.isEmpty()) {
            return new Appended(endOffset(), endOffset() - 1, RecordBatch.NO_TIMESTAMP, false);
        }
        long base = batches.get(0).baseOffset();
        if (base < endOffset()) {
            truncateFullyAndStartAt(base);
        }
        append(fetched, batches, producers::updateFetched);
        return new Appended(base, endOffset() - 1, RecordBatch.NO_TIMESTAMP, false);
    }

    private void append(ByteBuffer bytes, List<RecordBatch> batches, Consumer<RecordBatch> updateProducers) {
        long before = endOffset();
        segments.append(bytes, batches, config.segments());
        for (RecordBatch batch : batches) {
            epochs.assign(batch.leaderEpoch(), batch.baseOffset());
            updateProducers.accept(batch);
        }
        flushes.appended(before, endOffset(), config.flushMessages());
    }

    /**
     * Runs the task when all records before the offset are {@linkplain #confirmedEndOffset confirmed}, which may be at once.
     *
     * @return a function that cancels the task
     */
    public Runnable whenConfirmed(long offset, Runnable task) {
        return flushes.whenConfirmed(offset, task);
    }

    /** Flushes the log if {@code flush.ms} says so. The caller must call this each {@code log.flush.scheduler.interval.ms}. */
    public void flushIfDue(long nowMillis) {
        flushes.flushIfDue(endOffset(), nowMillis, config.flushMillis());
    }

    /**
     * Finds whole batches in one segment, starting with the batch that contains the offset.
     *
     * @param offset from the log start offset to the log end offset, else the result is OFFSET_OUT_OF_RANGE
     * @param maxBytes the maximum length
     * @param limitOffset limits the read to batches that end at this offset or before it, such as the high watermark; exclusive
     * @param atLeastOneBatch whether to return the first batch even if it is longer than {@code maxBytes}
     */
    public LogRead read(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) {
        if (offset < startOffset || offset > endOffset()) {
            return LogRead.outOfRange(offset);
        }
        LogSegment segment = segments.holding(offset);
        if (offset >= segment.endOffset() || offset >= limitOffset) {
            return LogRead.nothingAt(offset);
        }
        return segment.read(offset, maxBytes, limitOffset, atLeastOneBatch);
    }

    /**
     * Returns the first record with this timestamp or a later one.
     *
     * @throws RecordFormatException if a batch cannot be decompressed, because the library for its compression is not on the class path
     */
    public Optional<TimestampedOffset> offsetForTimestamp(long timestamp) {
        return new TimestampSearch(segments, startOffset, config.maxDecompressedMessageBytes())
                .firstAtOrAfter(timestamp);
    }

    /**
     * Returns the record with the largest timestamp. If several records have it, returns the first.
     *
     * @throws RecordFormatException if a batch cannot be decompressed, because the library for its compression is not on the class path
     */
    public Optional<TimestampedOffset> maxTimestamp() {
        return new TimestampSearch(segments, startOffset, config.maxDecompressedMessageBytes()).ofLargest();
    }

    /** This broker becomes the leader. The new epoch begins at the log end offset. */
    public void beginLeaderEpoch(int leaderEpoch) {
        epochs.assign(leaderEpoch, endOffset());
    }

    /**
     * Truncates the log to the offset, or to the start of the batch that contains the offset. Truncates leader epochs and producer states
     * too. Always removes an epoch that this broker began as the leader without appending a record.
     */
    public void truncateTo(long offset) {
        if (offset >= endOffset()) {
            // Otherwise the entry at the log's end would make this log diverge from the next leader's log for ever.
            epochs.truncateFromEnd(endOffset());
            return;
        }
        long before = endOffset();
        if (offset > startOffset) {
            segments.truncateTo(offset);
        } else if (offset == startOffset) {
            segments.restartAt(offset); // the producers of the deleted records stay known
        }
        if (offset < startOffset || endOffset() < startOffset) {
            truncateFullyAndStartAt(Math.min(offset, endOffset()));
            return;
        }
        flushes.resetTo(endOffset());
        cleaner.truncateTo(endOffset());
        epochs.truncateFromEnd(endOffset());
        producers.reload(startOffset);
        journal.record("log-truncated", "topicPartition=" + topicPartition + " from=" + before + " to=" + endOffset());
    }

    /** Deletes all records. The next record gets this offset. */
    public void truncateFullyAndStartAt(long offset) {
        long before = endOffset();
        segments.restartAt(offset);
        startOffset = offset;
        files.forgetStartOffset();
        files.storeStartOffset(offset, () -> {});
        flushes.resetTo(offset);
        cleaner.truncateTo(offset);
        epochs.clear();
        producers.clear();
        journal.record("log-restarted", "topicPartition=" + topicPartition + " from=" + before + " at=" + offset);
    }

    /** Raises the log start offset, at most to the log end offset. A lower offset changes nothing. */
    public void raiseStartOffset(long offset) {
        if (offset > endOffset()) {
            throw new IllegalArgumentException(
                    "log of " + topicPartition + " cannot start at " + offset + ", it ends at " + endOffset());
        }
        if (offset > startOffset) {
            producers.truncateFromStart(startOffset, offset);
            startOffset = offset;
            epochs.truncateFromStart(offset);
            // Deletes segments only when the new start offset is durable. Otherwise a power loss could leave no
            // segment, and the log would begin at 0 again.
            files.storeStartOffset(offset, () -> segments.deleteBefore(Math.min(offset, startOffset)));
        }
    }

    /**
     * Raises the log start offset to the leader's.
     *
     * <p>The two logs may have diverged before this offset. The leader has deleted its records there, so the logs cannot be compared any
     * more. Producers of such batches are forgotten. Otherwise this broker, as the next leader, could confirm a batch as a duplicate that
     * no other replica has.
     *
     * @param offset the leader's log start offset, at most the log end offset
     * @param matchingEnd the end of the part of this log that is known to match the leader's log; exclusive
     * @param leaderEpoch the leader's epoch: batches of this epoch match the leader's log, too
     */
    public void followStartOffset(long offset, long matchingEnd, int leaderEpoch) {
        if (matchingEnd < offset) {
            producers.forgetDiverged(matchingEnd, offset, leaderEpoch);
        }
        raiseStartOffset(offset);
    }

    /**
     * Deletes the segments that the topic's retention no longer keeps.
     *
     * @param highWatermark exclusive end of the committed records
     * @param nowMillis wall-clock time
     * @param announced called before anything is deleted, with the new log start offset
     * @return whether anything was deleted
     */
    public boolean deleteOldSegments(long highWatermark, long nowMillis, LongConsumer announced) {
        int count = config.retention().countToDelete(segments.views(), highWatermark, nowMillis);
        long next = count == 0 ? startOffset : segments.endOffsetOf(count);
        if (next <= startOffset) {
            return false;
        }
        announced.accept(next);
        raiseStartOffset(next);
        return true;
    }

    /**
     * Cleans the log if its topic is compacted and enough of the log has changed.
     *
     * @param highWatermark exclusive end of the committed records
     * @param nowMillis wall-clock time
     * @param announced called before anything is deleted, with the exclusive end of the part to clean
     * @return the exclusive end of the cleaned part; empty if nothing was cleaned
     * @throws RecordFormatException if a batch cannot be read; no record is lost then
     */
    public OptionalLong cleanIfDue(long highWatermark, long nowMillis, LongConsumer announced) {
        // Beyond the last stable offset, a read-committed consumer would find neither the older value of a key nor the
        // newer one.
        long cleanableEnd = transactions().lastStableOffset(highWatermark);
        return cleaner.cleanIfDue(config.compaction(), cleanableEnd, nowMillis, announced);
    }

    /**
     * Forgets idempotent producers whose last batch is older than {@code producer.id.expiration.ms}, except producers with an open
     * transaction.
     */
    public void expireProducers(long nowMillis) {
        producers.expire(nowMillis, config.producerIdExpirationMillis());
    }

    /**
     * Shuts down cleanly: syncs the log, then marks that it needs no recovery. The log must not be used afterwards.
     *
     * @param closed called when everything is durable, or with the failure
     */
    public void close(DiskFile.SyncCallback closed) {
        segments.syncActive(failure -> {
            if (failure != null) {
                closed.synced(failure);
            } else {
                files.markCleanShutdown(endOffset(), closed);
            }
        });
    }

    private void load() {
        boolean isClean = files.takeCleanShutdown();
        long storedStartOffset = files.storedStartOffset();
        long lostBytes = segments.load(!isClean, storedStartOffset);
        if (endOffset() < storedStartOffset) {
            // The log's records were lost in a power failure, but the higher start offset was stored. The log goes on
            // at this offset, because new records with lower offsets would count as deleted.
            segments.restartAt(storedStartOffset);
        }
        startOffset = Math.max(segments.baseOffset(), storedStartOffset);
        segments.deleteBefore(startOffset);
        flushes.resetTo(endOffset());
        cleaner.load();
        if (!isClean) {
            epochs.clear();
            segments.forEachHeader(batch -> epochs.assign(batch.leaderEpoch(), batch.baseOffset()));
        }
        epochs.truncateFromEnd(endOffset());
        epochs.truncateFromStart(startOffset);
        producers.reload(startOffset);
        if (lostBytes > 0) {
            journal.record(
                    "log-recovered",
                    "topicPartition=" + topicPartition + " end=" + endOffset() + " cutBytes=" + lostBytes);
        }
    }

    @Override
    public String toString() {
        return "PartitionLog[" + topicPartition + " " + startOffset + ".." + endOffset() + "]";
    }
}
