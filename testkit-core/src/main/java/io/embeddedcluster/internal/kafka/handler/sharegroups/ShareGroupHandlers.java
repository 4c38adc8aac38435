package io.embeddedcluster.internal.kafka.handler.sharegroups;

import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.acl.Operation;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroup;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroups;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareStateClient;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.peer.LeaderRequests;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import java.util.function.Consumer;

/**
 * The handlers of requests about the members and offsets of share groups, with the parts of the broker that they need.
 *
 * @param coordinator the coordinator of groups on this broker
 * @param groups finds share groups in its shards
 * @param states reaches the share coordinators
 * @param leaders reaches the leaders of partitions
 */
public record ShareGroupHandlers(
        CoordinatorRuntime<GroupShard> coordinator, ShareGroups groups, ShareStateClient states, LeaderRequests leaders)
        implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        dispatcher.register(new ShareGroupHeartbeatHandler(this));
        dispatcher.register(new ShareGroupDescribeHandler(this));
        dispatcher.register(new DescribeShareGroupOffsetsHandler(this));
        dispatcher.register(new AlterShareGroupOffsetsHandler(this));
        dispatcher.register(new DeleteShareGroupOffsetsHandler(this));
    }

    MetadataImage image() {
        return groups.image().get();
    }

    /** Checks that the cluster has share groups, and that a client has a right on one of them. */
    ErrorCode authorize(Rights rights, Operation operation, String groupId) {
        return groups.checkFeature() == ErrorCode.NONE
                ? rights.check(operation, GROUP, groupId)
                : groups.checkFeature();
    }

    /** As {@link ShareGroups#use}, if this broker coordinates the group. */
    void use(String groupId, boolean mayBeNew, Consumer<ShareGroup> action, Consumer<ApiError> refuse) {
        if (groupId.isEmpty()) {
            refuse.accept(new ApiError(ErrorCode.INVALID_GROUP_ID, null));
        } else {
            coordinator
                    .shardOf(groupId)
                    .ifPresentOrElse(
                            shard -> groups.use(shard, groupId, mayBeNew, action, refuse),
                            error -> refuse.accept(new ApiError(error, null)));
        }
    }
}
