package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.wire.message.ShareSnapshotKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareSnapshotValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareUpdateKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareUpdateValue;

/** Writes and reads the records of {@code __share_group_state}. */
final class StateRecords {

    private static final short VERSION = 0;

    private StateRecords() {}

    static CoordinatorRecord snapshot(SharePartitionKey key, int snapshotEpoch, ShareState state, long wallMillis) {
        return CoordinatorRecord.of(
                ShareSnapshotKey.TYPE,
                snapshotKey(key),
                VERSION,
                new ShareSnapshotValue()
                        .snapshotEpoch(snapshotEpoch)
                        .stateEpoch(state.stateEpoch())
                        .leaderEpoch(state.leaderEpoch())
                        .startOffset(state.startOffset())
                        .deliveryCompleteCount(state.completeCount())
                        .createTimestamp(wallMillis)
                        .writeTimestamp(wallMillis)
                        .stateBatches(state.batches().stream()
                                .map(batch -> new ShareSnapshotValue.StateBatch()
                                        .firstOffset(batch.firstOffset())
                                        .lastOffset(batch.lastOffset())
                                        .deliveryState(batch.state())
                                        .deliveryCount(batch.deliveryCount()))
                                .toList()));
    }

    static CoordinatorRecord update(SharePartitionKey key, int snapshotEpoch, ShareState update) {
        return CoordinatorRecord.of(
                ShareUpdateKey.TYPE,
                new ShareUpdateKey()
                        .groupId(key.groupId())
                        .topicId(key.topicId())
                        .partition(key.partition()),
                VERSION,
                new ShareUpdateValue()
                        .snapshotEpoch(snapshotEpoch)
                        .leaderEpoch(update.leaderEpoch())
                        .startOffset(update.startOffset())
                        .deliveryCompleteCount(update.completeCount())
                        .stateBatches(update.batches().stream()
                                .map(batch -> new ShareUpdateValue.StateBatch()
                                        .firstOffset(batch.firstOffset())
                                        .lastOffset(batch.lastOffset())
                                        .deliveryState(batch.state())
                                        .deliveryCount(batch.deliveryCount()))
                                .toList()));
    }

    static CoordinatorRecord tombstone(SharePartitionKey key) {
        return CoordinatorRecord.tombstone(ShareSnapshotKey.TYPE, snapshotKey(key));
    }

    private static ShareSnapshotKey snapshotKey(SharePartitionKey key) {
        return new ShareSnapshotKey()
                .groupId(key.groupId())
                .topicId(key.topicId())
                .partition(key.partition());
    }

    /** The keys of snapshots and updates have the same fields. */
    static SharePartitionKey keyOf(CoordinatorRecord record) {
        ShareSnapshotKey key = record.keyAs(ShareSnapshotKey.TYPE);
        return new SharePartitionKey(key.groupId(), key.topicId(), key.partition());
    }

    static ShareState stateOf(ShareSnapshotValue value) {
        return new ShareState(
                value.stateEpoch(),
                value.leaderEpoch(),
                value.startOffset(),
                value.deliveryCompleteCount(),
                value.stateBatches().stream()
                        .map(batch -> new StateBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                        .toList());
    }

    static ShareState stateOf(ShareUpdateValue value) {
        return new ShareState(
                ShareState.UNSET,
                value.leaderEpoch(),
                value.startOffset(),
                value.deliveryCompleteCount(),
                value.stateBatches().stream()
                        .map(batch -> new StateBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                        .toList());
    }
}
