package io.embeddedcluster.internal.kafka.handler.sharegroups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroup;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroupState;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareMember;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupDescribeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupDescribeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Describes share groups with their members.
 *
 * <p>Served versions: 1 (Apache Kafka 4.4: 1).
 */
public final class ShareGroupDescribeHandler
        extends RequestHandler<ShareGroupDescribeRequest, ShareGroupDescribeResponse> {

    private final ShareGroupHandlers broker;

    ShareGroupDescribeHandler(ShareGroupHandlers broker) {
        super(ApiKey.SHARE_GROUP_DESCRIBE, ShareGroupDescribeRequest.TYPE);
        this.broker = broker;
    }

    @Override
    protected ErrorCode authorize(Request<ShareGroupDescribeRequest, ShareGroupDescribeResponse> request) {
        return broker.groups().checkFeature();
    }

    @Override
    public void handle(Request<ShareGroupDescribeRequest, ShareGroupDescribeResponse> request) {
        request.respondToEach(
                request.body().groupIds(),
                (String groupId, Consumer<DescribedGroup> done) -> {
                    if (request.rights().refuses(DESCRIBE, GROUP, groupId)) {
                        done.accept(refused(groupId, new ApiError(ErrorCode.GROUP_AUTHORIZATION_FAILED, null)));
                    } else {
                        broker.use(
                                groupId,
                                false,
                                group -> done.accept(described(
                                        group, request.rights(), request.body().includeAuthorizedOperations())),
                                error -> done.accept(refused(groupId, error)));
                    }
                },
                groups -> new ShareGroupDescribeResponse().groups(groups));
    }

    private DescribedGroup described(ShareGroup group, Rights rights, boolean withOperations) {
        // The assignments would show the names of topics to a client that may not describe them.
        if (group.describe().members().stream()
                .flatMap(member -> member.assignedPartitions().stream())
                .anyMatch(partition -> rights.refuses(DESCRIBE, TOPIC, partition.topic()))) {
            return refused(
                    group.groupId(),
                    new ApiError(
                            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                            "The group reads a topic that the client may not describe."));
        }
        ShareGroupState state = group.state();
        return new DescribedGroup()
                .groupId(group.groupId())
                .groupState(state.kafkaName())
                .groupEpoch(state.epoch())
                .assignmentEpoch(state.targetEpoch())
                .assignorName("simple")
                .members(state.members().stream()
                        .map(member -> member(member, state.progress(member.memberId())))
                        .toList())
                .authorizedOperations(
                        withOperations ? rights.operationsOn(GROUP, group.groupId()) : Rights.NOT_REQUESTED);
    }

    private ShareGroupDescribeResponse.Member member(ShareMember member, ShareMember.Progress progress) {
        MetadataImage image = broker.image();
        return new ShareGroupDescribeResponse.Member()
                .memberId(member.memberId())
                .rackId(member.rackId())
                .memberEpoch(progress.epoch())
                .clientId(member.clientId())
                .clientHost(member.clientHost())
                .subscribedTopicNames(List.copyOf(member.topics()))
                .assignment(new ShareGroupDescribeResponse.Assignment()
                        .topicPartitions(progress.assigned()
                                .filter((topicId, partition) ->
                                        image.topic(topicId).isPresent())
                                .byTopic((topicId, partitions) -> new ShareGroupDescribeResponse.TopicPartitions()
                                        .topicId(topicId)
                                        .topicName(image.topic(topicId)
                                                .orElseThrow()
                                                .name())
                                        .partitions(partitions))));
    }

    private static DescribedGroup refused(String groupId, ApiError error) {
        return new DescribedGroup()
                .groupId(groupId)
                .errorCode(error.error().code())
                .errorMessage(error.message());
    }

    @Override
    public Optional<ShareGroupDescribeResponse> errorResponse(
            ShareGroupDescribeRequest request, short version, ErrorCode error) {
        return Optional.of(new ShareGroupDescribeResponse()
                .groups(request.groupIds().stream()
                        .map(groupId -> refused(groupId, new ApiError(error, null)))
                        .toList()));
    }
}
