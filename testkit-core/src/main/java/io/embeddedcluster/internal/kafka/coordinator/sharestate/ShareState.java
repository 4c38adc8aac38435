package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import java.util.ArrayList;
import java.util.List;

/**
 * The stored state of a share-partition, or a change of it. Each number can be {@link #UNSET}.
 *
 * @param stateEpoch the group epoch at which the group coordinator initialized the state
 * @param leaderEpoch the newest leader epoch of the partition that has used the state
 * @param startOffset the first record that is not final; if unset, {@code share.auto.offset.reset} decides
 * @param completeCount how many records after the start offset are final
 * @param batches the records after the start offset that have a state
 */
public record ShareState(
        int stateEpoch, int leaderEpoch, long startOffset, int completeCount, List<StateBatch> batches) {

    /** A number that is not known, or that a change leaves as it is. */
    public static final int UNSET = -1;

    /** The summary of a share-partition that is not initialized. */
    static final ShareState NONE = new ShareState(0, 0, UNSET, UNSET, List.of());

    /** The numbers in a message that has no state. */
    static final ShareState EMPTY = ofLeader(0);

    public ShareState {
        batches = List.copyOf(batches);
    }

    static ShareState ofLeader(int leaderEpoch) {
        return new ShareState(0, leaderEpoch, 0, UNSET, List.of());
    }

    static ShareState initial(int stateEpoch, long startOffset) {
        return new ShareState(stateEpoch, 0, startOffset, startOffset == UNSET ? UNSET : 0, List.of());
    }

    /** Returns the state after an update, which has no state epoch. */
    ShareState after(ShareState update) {
        long start = update.startOffset == UNSET ? startOffset : update.startOffset;
        List<StateBatch> all = new ArrayList<>(batches);
        all.addAll(update.batches);
        return new ShareState(
                stateEpoch,
                update.leaderEpoch == UNSET ? leaderEpoch : update.leaderEpoch,
                start,
                update.completeCount,
                StateBatch.merge(all, start));
    }

    /** Returns the update for a leader's change. Changes can overtake each other, so no number falls. */
    ShareState updateFor(ShareState change) {
        long start = Math.max(startOffset, change.startOffset);
        int complete = Math.max(
                start == startOffset ? completeCount : UNSET,
                start == change.startOffset ? change.completeCount : UNSET);
        return new ShareState(stateEpoch, leaderEpoch, start, complete, StateBatch.merge(change.batches, start));
    }
}
