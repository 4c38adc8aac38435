package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState;
import org.jspecify.annotations.Nullable;

/** Successive records in flight that have the same state. */
final class Span {

    final Batch batch;
    long firstOffset;
    /** Inclusive. */
    long lastOffset;

    RecordState state;
    int deliveryCount;
    /** Present if the state is ACQUIRED. */
    @Nullable
    Lock lock;
    /** The state that the records get when the share coordinator has stored it. Until then, the span is not split or changed. */
    @Nullable
    RecordState next;

    Span(long firstOffset, long lastOffset, RecordState state, int deliveryCount) {
        this(new Batch(firstOffset, lastOffset), firstOffset, lastOffset, state, deliveryCount);
    }

    private Span(Batch batch, long firstOffset, long lastOffset, RecordState state, int deliveryCount) {
        this.batch = batch;
        this.firstOffset = firstOffset;
        this.lastOffset = lastOffset;
        this.state = state;
        this.deliveryCount = deliveryCount;
    }

    /** Ends this span before the offset, and returns the rest. */
    Span splitAt(long offset) {
        Span rest = new Span(batch, offset, lastOffset, state, deliveryCount);
        rest.lock = lock;
        lastOffset = offset - 1;
        batch.isSplit = true;
        return rest;
    }

    long recordCount() {
        return lastOffset - firstOffset + 1;
    }

    /** {@return the member that has the lock and has not acknowledged the records; otherwise empty} */
    String holder() {
        return lock == null || next != null ? "" : lock.memberId;
    }

    /** {@return the state after the present write} */
    RecordState intended() {
        return next == null ? state : next;
    }

    void become(RecordState after) {
        state = after;
        lock = null;
        next = null;
    }

    SharePartitionView.Range view() {
        return new SharePartitionView.Range(
                firstOffset, lastOffset, state, deliveryCount, lock == null ? "" : lock.memberId);
    }

    /** Records that were delivered together at first. Kafka delivers them together again, and its messages tell whether they were split. */
    static final class Batch {

        final long firstOffset;
        final long lastOffset;
        boolean isSplit;

        Batch(long firstOffset, long lastOffset) {
            this.firstOffset = firstOffset;
            this.lastOffset = lastOffset;
        }
    }

    /** The lock of one fetch, or of one renewal. */
    static final class Lock {

        final String memberId;
        final long endMillis;

        Lock(String memberId, long endMillis) {
            this.memberId = memberId;
            this.endMillis = endMillis;
        }
    }
}
