package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareState;
import java.util.List;

/**
 * A read-only picture of a share-partition.
 *
 * @param startOffset all earlier records are final; -1 if no leader has chosen it yet
 * @param ranges the later records that were delivered or have a state for another reason, sorted by offset
 */
public record SharePartitionView(long startOffset, List<Range> ranges) {

    public SharePartitionView {
        ranges = List.copyOf(ranges);
    }

    static SharePartitionView of(ShareState stored) {
        return new SharePartitionView(
                stored.startOffset(),
                stored.batches().stream()
                        .map(batch -> new Range(
                                batch.firstOffset(),
                                batch.lastOffset(),
                                RecordState.of(batch.state()),
                                batch.deliveryCount(),
                                ""))
                        .toList());
    }

    /**
     * Successive records with the same state.
     *
     * @param lastOffset inclusive
     * @param memberId the member that has the lock; empty unless the records are acquired
     */
    public record Range(long firstOffset, long lastOffset, RecordState state, int deliveryCount, String memberId) {}
}
