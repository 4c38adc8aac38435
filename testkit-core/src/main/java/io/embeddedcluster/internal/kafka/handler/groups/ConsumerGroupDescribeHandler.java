package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.ConsumerGroupDescription;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupDescribeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupDescribeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupDescribeResponse.DescribedGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes consumer groups (KIP-848) with their members.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>1: the protocol of each member
 * </ul>
 */
public final class ConsumerGroupDescribeHandler
        extends RequestHandler<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> {

    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private final Supplier<MetadataImage> image;
    private final CoordinatorRuntime<GroupShard> groups;
    private final boolean isEnabled;

    ConsumerGroupDescribeHandler(
            Supplier<MetadataImage> image, CoordinatorRuntime<GroupShard> groups, boolean isEnabled) {
        super(ApiKey.CONSUMER_GROUP_DESCRIBE, ConsumerGroupDescribeRequest.TYPE);
        this.image = image;
        this.groups = groups;
        this.isEnabled = isEnabled;
    }

    @Override
    protected ErrorCode authorize(Request<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> request) {
        return isEnabled ? ErrorCode.NONE : ErrorCode.UNSUPPORTED_VERSION;
    }

    @Override
    public void handle(Request<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> request) {
        ConsumerGroupDescribeRequest body = request.body();
        Rights rights = request.rights();
        List<DescribedGroup> described = new ArrayList<>();
        for (String groupId : body.groupIds()) {
            if (rights.refuses(DESCRIBE, GROUP, groupId)) {
                described.add(refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED, null));
                continue;
            }
            if (groupId.isEmpty()) {
                described.add(refused(groupId, ErrorCode.INVALID_GROUP_ID, null));
                continue;
            }
            int operations =
                    body.includeAuthorizedOperations() ? rights.operationsOn(GROUP, groupId) : Rights.NOT_REQUESTED;
            described.add(groups.shardOf(groupId)
                    .<DescribedGroup>fold(
                            shard -> shard.describeConsumers(groupId)
                                    .map(group ->
                                            shownTo(rights, described(group).authorizedOperations(operations)))
                                    .orElseGet(() -> refused(
                                            groupId,
                                            ErrorCode.GROUP_ID_NOT_FOUND,
                                            groupId + " is not a consumer group")),
                            error -> refused(groupId, error, null)));
        }
        request.respond(new ConsumerGroupDescribeResponse().groups(described));
    }

    /** The assignments would show the names of topics to a client that may not describe them. */
    private static DescribedGroup shownTo(Rights rights, DescribedGroup group) {
        boolean hasHiddenTopic = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .anyMatch(topic -> rights.refuses(DESCRIBE, TOPIC, topic.topicName()));
        return hasHiddenTopic
                ? refused(
                        group.groupId(),
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                        "The group reads a topic that the client may not describe.")
                : group;
    }

    private DescribedGroup described(ConsumerGroupDescription group) {
        return new DescribedGroup()
                .groupId(group.groupId())
                .groupState(group.state())
                .groupEpoch(group.epoch())
                .assignmentEpoch(group.targetEpoch())
                .assignorName(group.assignor())
                .members(group.members().stream().map(this::member).toList());
    }

    private ConsumerGroupDescribeResponse.Member member(ConsumerGroupDescription.Member member) {
        return new ConsumerGroupDescribeResponse.Member()
                .memberId(member.identity().memberId())
                .instanceId(member.identity().instanceId())
                .rackId(member.rackId())
                .memberEpoch(member.epoch())
                .clientId(member.clientId())
                .clientHost(member.clientHost())
                .subscribedTopicNames(List.copyOf(member.topics()))
                .subscribedTopicRegex(member.pattern())
                .assignment(named(member.assigned()))
                .targetAssignment(named(member.target()))
                .memberType(member.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    /** Returns an assignment, without the partitions of deleted topics. */
    private ConsumerGroupDescribeResponse.Assignment named(Assignment assignment) {
        MetadataImage known = image.get();
        return new ConsumerGroupDescribeResponse.Assignment()
                .topicPartitions(assignment.partitions().entrySet().stream()
                        .flatMap(topic -> known.topic(topic.getKey()).stream()
                                .map(found -> new ConsumerGroupDescribeResponse.TopicPartitions()
                                        .topicId(topic.getKey())
                                        .topicName(found.name())
                                        .partitions(List.copyOf(topic.getValue()))))
                        .toList());
    }

    private static DescribedGroup refused(String groupId, ErrorCode error, @Nullable String reason) {
        return new DescribedGroup().groupId(groupId).errorCode(error.code()).errorMessage(reason);
    }

    @Override
    public Optional<ConsumerGroupDescribeResponse> errorResponse(
            ConsumerGroupDescribeRequest request, short version, ErrorCode error) {
        return Optional.of(new ConsumerGroupDescribeResponse()
                .groups(request.groupIds().stream()
                        .map(groupId -> refused(groupId, error, null))
                        .toList()));
    }
}
