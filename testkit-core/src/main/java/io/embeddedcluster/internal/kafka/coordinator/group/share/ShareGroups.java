package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.coordinator.group.Group;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupJournal;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupKind;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupType;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMetadataKey;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes and finds share groups.
 *
 * @param config the broker's configs
 * @param image returns the newest metadata image
 * @param initializer asks a share coordinator for a new state
 * @param deleter asks a share coordinator to delete a state
 */
public record ShareGroups(
        BrokerConfig config,
        Supplier<MetadataImage> image,
        Initializer initializer,
        BiConsumer<SharePartitionKey, Consumer<ApiError>> deleter)
        implements GroupKind<ShareGroup> {

    /** Creates the state of a share-partition, or replaces it. */
    @FunctionalInterface
    public interface Initializer {
        void initialize(SharePartitionKey key, int stateEpoch, long startOffset, Consumer<ApiError> answer);
    }

    /** {@return NONE, or UNSUPPORTED_VERSION if the cluster does not have the feature} */
    public ErrorCode checkFeature() {
        return config.intValue("share.version") > 0 ? ErrorCode.NONE : ErrorCode.UNSUPPORTED_VERSION;
    }

    @Override
    public GroupType type() {
        return GroupType.SHARE;
    }

    @Override
    public Optional<String> groupOf(CoordinatorRecord record) {
        return ShareRecords.groupOf(record);
    }

    @Override
    public short groupRecordKind() {
        return ShareGroupMetadataKey.API_KEY;
    }

    @Override
    public ShareGroup newGroup(String groupId, ShardContext context, GroupJournal journal) {
        return new ShareGroup(groupId, context, journal, this);
    }

    /**
     * Gives a share group to an action.
     *
     * @param mayBeNew whether the action gets a new group if the id is free; the group stays if the action writes a record
     * @param refuse gets GROUP_ID_NOT_FOUND if there is no such share group
     */
    public void use(
            GroupShard shard,
            String groupId,
            boolean mayBeNew,
            Consumer<ShareGroup> action,
            Consumer<ApiError> refuse) {
        Group found = shard.find(groupId).orElse(null);
        if (found instanceof ShareGroup group) {
            action.accept(group);
        } else if (found == null && mayBeNew) {
            ShareGroup group = shard.newGroup(groupId, this);
            action.accept(group);
            if (group.isInLog()) {
                shard.add(group);
            }
        } else {
            String reason = found == null ? " not found." : " is not a share group.";
            refuse.accept(new ApiError(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + reason));
        }
    }
}
