package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeSet;

/**
 * Successive records with the same stored state.
 *
 * @param lastOffset inclusive
 * @param state the number of a {@link RecordState}; the coordinator stores any number
 */
public record StateBatch(long firstOffset, long lastOffset, byte state, short deliveryCount) {

    /** A late write must not undo a newer one, so the higher delivery count wins, and then the higher state. */
    private static final Comparator<StateBatch> NEWEST_FIRST = Comparator.comparingInt(StateBatch::deliveryCount)
            .thenComparingInt(StateBatch::state)
            .reversed();

    /** Returns sorted batches that do not overlap and begin at the start offset or later. Joins equal neighbours. */
    static List<StateBatch> merge(List<StateBatch> batches, long startOffset) {
        PriorityQueue<StateBatch> ahead = new PriorityQueue<>(Comparator.comparingLong(StateBatch::firstOffset));
        TreeSet<Long> borders = new TreeSet<>();
        for (StateBatch batch : batches) {
            ahead.add(batch);
            borders.add(Math.max(batch.firstOffset, startOffset));
            borders.add(Math.max(batch.lastOffset + 1, startOffset));
        }
        PriorityQueue<StateBatch> begun = new PriorityQueue<>(NEWEST_FIRST);
        List<StateBatch> merged = new ArrayList<>();
        while (borders.size() > 1) {
            long first = borders.first();
            borders.remove(first);
            while (!ahead.isEmpty() && ahead.element().firstOffset <= first) {
                begun.add(ahead.remove());
            }
            while (!begun.isEmpty() && begun.element().lastOffset < first) {
                begun.remove();
            }
            if (!begun.isEmpty()) {
                StateBatch newest = begun.element();
                new StateBatch(first, borders.first() - 1, newest.state, newest.deliveryCount).appendTo(merged);
            }
        }
        return merged;
    }

    /** Adds this batch to a sorted list, or extends the last batch of the list. */
    public void appendTo(List<StateBatch> sorted) {
        StateBatch last = sorted.isEmpty() ? null : sorted.get(sorted.size() - 1);
        if (last != null && last.lastOffset + 1 == firstOffset && NEWEST_FIRST.compare(last, this) == 0) {
            sorted.set(sorted.size() - 1, new StateBatch(last.firstOffset, lastOffset, state, deliveryCount));
        } else {
            sorted.add(this);
        }
    }
}
