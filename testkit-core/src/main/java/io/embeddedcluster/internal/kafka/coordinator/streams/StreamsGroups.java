package io.embeddedcluster.internal.kafka.coordinator.streams;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.coordinator.group.Group;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupJournal;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupKind;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupType;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMetadataKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The streams groups of a broker, as a kind of group of its shards.
 *
 * @param config has the defaults for the configs of groups
 * @param image returns the newest metadata image
 */
public record StreamsGroups(BrokerConfig config, Supplier<MetadataImage> image) implements GroupKind<StreamsGroup> {
    @Override
    public GroupType type() {
        return GroupType.STREAMS;
    }

    @Override
    public Optional<String> groupOf(CoordinatorRecord record) {
        return StreamsRecords.groupOf(record);
    }

    @Override
    public short groupRecordKind() {
        return StreamsGroupMetadataKey.API_KEY;
    }

    @Override
    public StreamsGroup newGroup(String groupId, ShardContext context, GroupJournal journal) {
        return new StreamsGroup(groupId, context, journal, this);
    }

    /** {@return NONE, or the error for all requests about streams groups if the cluster does not have this feature} */
    public ErrorCode checkFeature() {
        return config.intValue("streams.version") > 0 && config.servesGroupsOf("streams")
                ? ErrorCode.NONE
                : ErrorCode.UNSUPPORTED_VERSION;
    }

    // Reference kafka#limitations-of-kafka-44: Only an empty group can change its protocol.
    /** Handles a heartbeat. The first member creates the group, in place of an empty classic group if there is one. */
    public void heartbeat(GroupShard shard, StreamsHeartbeat heartbeat) {
        String groupId = heartbeat.body().groupId();
        Group found = shard.find(groupId).orElse(null);
        if (found instanceof StreamsGroup group) {
            group.heartbeat(heartbeat, List.of());
        } else if (heartbeat.joins()
                && (found == null || (!found.hasMembers() && found.describe().type() == GroupType.CLASSIC))) {
            StreamsGroup group = shard.newGroup(groupId, this);
            group.heartbeat(heartbeat, found == null ? List.of() : found.tombstones());
            if (group.hasMembers()) {
                shard.add(group);
            }
        } else {
            heartbeat.refuse(
                    found == null && !heartbeat.leaves()
                            ? new ApiError(ErrorCode.GROUP_ID_NOT_FOUND, "Streams group " + groupId + " not found.")
                            : notFound(shard, groupId));
        }
    }

    /** {@return Kafka's error for a group id that is not the id of a streams group} */
    public static ApiError notFound(GroupShard shard, String groupId) {
        return new ApiError(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Group " + groupId + (shard.find(groupId).isEmpty() ? " not found." : " is not a streams group."));
    }
}
