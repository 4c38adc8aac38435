package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The transactions of one partition: the open ones and the aborted ones.
 *
 * <p>Read-committed consumers read up to the <em>last stable offset</em>. This is the first offset of any transaction that is open, or
 * whose end is not replicated yet.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-98+-+Exactly+Once+Delivery+and+Transactional+Messaging KIP-98
 */
public final class TransactionIndex {

    /** Shared by all partitions without transactions, which are most partitions. */
    private static final SortedMap<Long, Long> NONE = Collections.emptySortedMap();

    /** First offsets of open transactions; the key is the producer id. */
    private SortedMap<Long, Long> open = NONE;
    /** First offsets of transactions that have ended, by the offset of the marker. */
    private SortedMap<Long, Long> ended = NONE;
    /** Offsets of the last marker; the key is the producer id. */
    private SortedMap<Long, Long> lastMarkers = NONE;

    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private long startOffset;

    /** Takes in a batch that is now in the log. */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    void update(RecordBatch batch) {
        if (batch.isTransactional() && lastMarkers == NONE) {
            open = new TreeMap<>();
            ended = new TreeMap<>();
            lastMarkers = new TreeMap<>();
        }
        if (batch.isControl()) {
            end(batch);
        } else if (batch.isTransactional()) {
            open.putIfAbsent(batch.producerId(), batch.baseOffset());
        }
    }

    private void end(RecordBatch marker) {
        lastMarkers.put(marker.producerId(), marker.baseOffset());
        Long first = open.remove(marker.producerId());
        if (first != null) {
            ended.put(marker.baseOffset(), first);
            if (!TransactionMarker.in(marker).isCommit()) {
                aborted.add(new AbortedTransaction(marker.producerId(), first, marker.baseOffset()));
            }
        }
    }

    void clear() {
        open = NONE;
        ended = NONE;
        lastMarkers = NONE;
        aborted.clear();
        startOffset = 0;
    }

    /** The records before this offset are deleted. */
    void truncateFromStart(long offset) {
        startOffset = offset;
        if (!ended.isEmpty()) {
            ended.headMap(offset).clear();
        }
        aborted.removeIf(transaction -> transaction.lastOffset() < offset);
    }

    /**
     * Forgets aborted transactions whose markers were deleted. Otherwise a consumer would wait for the marker, and skip later
     * records.
     */
    void forgetMarkers(Set<Long> offsets) {
        aborted.removeIf(transaction -> offsets.contains(transaction.lastOffset()));
    }

    /** {@return whether the producer has an open transaction in this partition} */
    public boolean isOpen(long producerId) {
        return open.containsKey(producerId);
    }

    /** {@return the first offset of the producer's open transaction in this partition; empty if it has none} */
    OptionalLong openSince(long producerId) {
        Long first = open.get(producerId);
        return first == null ? OptionalLong.empty() : OptionalLong.of(first);
    }

    /** {@return the offset of the marker that ended the producer's last transaction in this partition; empty if there was none} */
    public OptionalLong lastMarker(long producerId) {
        Long offset = lastMarkers.get(producerId);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /**
     * Returns the end of the records that read-committed consumers may read; exclusive. It is never before the log start offset.
     *
     * @param highWatermark exclusive
     */
    public long lastStableOffset(long highWatermark) {
        if (open.isEmpty() && ended.isEmpty()) {
            return highWatermark; // as in most partitions
        }
        ended.headMap(highWatermark).clear();
        long stable = highWatermark;
        for (long first : open.values()) {
            stable = Math.min(stable, first);
        }
        for (long first : ended.values()) {
            stable = Math.min(stable, first);
        }
        return Math.max(stable, Math.min(startOffset, highWatermark));
    }

    /** {@return the aborted transactions with records between two offsets; the end is exclusive} */
    public List<AbortedTransaction> abortedBetween(long from, long end) {
        return aborted.stream()
                .filter(transaction -> transaction.lastOffset() >= from && transaction.firstOffset() < end)
                .toList();
    }
}
