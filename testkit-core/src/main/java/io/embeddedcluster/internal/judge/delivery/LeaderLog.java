package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.judge.check.ReleasedRecords;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.SentBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/** The whole log of a partition's leader, read after the history. */
public final class LeaderLog {

    private final PartitionId partition;
    private final List<RecordBatch> batches;
    private final long committedEnd;
    private final ReleasedRecords released;
    private final long releasedEnd;
    private final SortedSet<Integer> uncleanEpochs;
    private final boolean acknowledgesAlone;
    private final BatchFate[] fates;

    /**
     * Finds the fate of each batch.
     *
     * @param batches all batches, by offset
     * @param committedEnd the end of the records that consumers can read; exclusive
     * @param released the records that retention or compaction may have deleted
     * @param uncleanEpochs the leader epochs that began with an unclean election
     * @param acknowledgesAlone whether {@code min.insync.replicas} is known to ask for no follower
     */
    public LeaderLog(
            PartitionId partition,
            List<RecordBatch> batches,
            long committedEnd,
            ReleasedRecords released,
            SortedSet<Integer> uncleanEpochs,
            boolean acknowledgesAlone) {
        this.partition = partition;
        this.batches = batches;
        this.committedEnd = committedEnd;
        this.released = released;
        this.releasedEnd = Math.max(released.deletedBefore(), released.compactedBefore());
        this.uncleanEpochs = uncleanEpochs;
        this.acknowledgesAlone = acknowledgesAlone;
        fates = BatchFate.of(batches);
    }

    static LeaderLog empty(PartitionId partition) {
        return new LeaderLog(partition, List.of(), 0, new ReleasedRecords(0, 0), new TreeSet<>(), false);
    }

    PartitionId partition() {
        return partition;
    }

    int size() {
        return batches.size();
    }

    RecordBatch batch(int index) {
        return batches.get(index);
    }

    BatchFate fate(int index) {
        return fates[index];
    }

    /** {@return the index of the first batch that ends at this offset or later; the size if there is none} */
    int indexFrom(long offset) {
        return Search.firstIndex(batches, batch -> batch.lastOffset() >= offset);
    }

    /** {@return whether the batch that ends at this offset was written in this leader epoch; then all earlier batches are the same too} */
    boolean has(long lastOffset, int leaderEpoch) {
        int index = indexFrom(lastOffset);
        return index < size()
                && batch(index).lastOffset() == lastOffset
                && batch(index).leaderEpoch() == leaderEpoch;
    }

    /** A later leader acknowledges the batch of an idempotent producer again, so only the sequence identifies such a batch. */
    boolean has(Produced produced) {
        int index = indexFrom(produced.offset());
        if (index == size() || batch(index).baseOffset() != produced.offset()) {
            return false;
        }
        RecordBatch batch = batch(index);
        SentBatch sent = produced.batch();
        return ProducerEpoch.of(batch).equals(sent.producer())
                && (sent.producer().isIdempotent()
                        ? batch.baseSequence() == sent.baseSequence()
                        : batch.leaderEpoch() == produced.leaderEpoch());
    }

    /** {@return the first offset in this range that has a valid record, and that no replica has deleted} */
    OptionalLong firstValid(long from, long end) {
        long kept = Math.max(from, releasedEnd);
        for (int i = indexFrom(kept); i < size() && Math.max(kept, batch(i).baseOffset()) < end; i++) {
            if (fate(i).isValid()) {
                return OptionalLong.of(Math.max(kept, batch(i).baseOffset()));
            }
        }
        return OptionalLong.empty();
    }

    /** {@return whether the log lacks the marker of a transaction} */
    public boolean hasOpenTransaction() {
        return Arrays.asList(fates).contains(BatchFate.OPEN);
    }

    boolean isCommitted(long offset) {
        return offset < committedEnd;
    }

    /** {@return whether retention or compaction may have deleted the record} */
    boolean mayBeGone(long offset) {
        return offset < releasedEnd;
    }

    /** {@return whether retention or an administrator has deleted the record on some replica} */
    boolean isDeleted(long offset) {
        return offset < released.deletedBefore();
    }

    boolean mayBeCompacted(long offset) {
        return offset < released.compactedBefore();
    }

    /** {@return the first leader epoch after this one that began with an unclean election} */
    Optional<Integer> uncleanEpochAfter(int leaderEpoch) {
        return uncleanEpochs.tailSet(leaderEpoch + 1).stream().findFirst();
    }

    boolean acknowledgesAlone() {
        return acknowledgesAlone;
    }

    boolean hadUncleanElection() {
        return !uncleanEpochs.isEmpty();
    }
}
