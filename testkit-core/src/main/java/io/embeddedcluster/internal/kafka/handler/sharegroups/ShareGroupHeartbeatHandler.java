package io.embeddedcluster.internal.kafka.handler.sharegroups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.group.ConsumerHeartbeat;
import io.embeddedcluster.internal.kafka.coordinator.group.HeartbeatAnswer;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareHeartbeat;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Handles heartbeats of the members of share groups. The heartbeat contains the member's topics, the response contains its partitions.
 *
 * <p>Served versions: 1 (Apache Kafka 4.4: 1).
 */
public final class ShareGroupHeartbeatHandler
        extends RequestHandler<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> {

    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private final ShareGroupHandlers broker;

    ShareGroupHeartbeatHandler(ShareGroupHandlers broker) {
        super(ApiKey.SHARE_GROUP_HEARTBEAT, ShareGroupHeartbeatRequest.TYPE);
        this.broker = broker;
    }

    @Override
    protected ErrorCode authorize(Request<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> request) {
        return broker.authorize(request.rights(), READ, request.body().groupId());
    }

    @Override
    public void handle(Request<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> request) {
        ShareGroupHeartbeatRequest body = request.body();
        ApiError refusal = check(body, request.rights());
        if (refusal.error() != ErrorCode.NONE) {
            request.respond(refused(refusal));
            return;
        }
        List<String> topics = body.subscribedTopicNames();
        ShareHeartbeat heartbeat = new ShareHeartbeat(
                body.memberId(),
                body.memberEpoch(),
                request.context().clientId(),
                request.context().clientHost(),
                body.rackId(),
                topics == null ? null : new TreeSet<>(topics));
        broker.use(
                body.groupId(),
                body.memberEpoch() == ConsumerHeartbeat.JOIN,
                group -> group.heartbeat(heartbeat, request.later(answer -> request.respond(response(answer)))),
                error -> request.respond(refused(error)));
    }

    private static ApiError check(ShareGroupHeartbeatRequest body, Rights rights) {
        List<String> topics = Objects.requireNonNullElse(body.subscribedTopicNames(), List.of());
        String rack = body.rackId();
        if (body.memberId().isEmpty() || body.memberId().length() > MAX_MEMBER_ID_LENGTH) {
            return invalid("Invalid member id in the request.");
        }
        if (topics.stream().anyMatch(topic -> rights.refuses(DESCRIBE, TOPIC, topic))) {
            return new ApiError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null);
        }
        if (body.memberId().isBlank() || body.groupId().isBlank() || (rack != null && rack.isBlank())) {
            return invalid(
                    (body.memberId().isBlank() ? "MemberId" : body.groupId().isBlank() ? "GroupId" : "RackId")
                            + " can't be empty.");
        }
        if (body.memberEpoch() == ConsumerHeartbeat.JOIN && topics.isEmpty()) {
            return invalid("SubscribedTopicNames must be set in first request.");
        }
        return body.memberEpoch() < ConsumerHeartbeat.LEAVE ? invalid("MemberEpoch is invalid.") : ApiError.NONE;
    }

    private static ApiError invalid(String reason) {
        return new ApiError(ErrorCode.INVALID_REQUEST, reason);
    }

    private static ShareGroupHeartbeatResponse response(HeartbeatAnswer answer) {
        if (answer.error() != ErrorCode.NONE) {
            return refused(new ApiError(answer.error(), answer.reason()));
        }
        Assignment assignment = answer.assignment();
        return new ShareGroupHeartbeatResponse()
                .memberId(answer.memberId())
                .memberEpoch(answer.epoch())
                .heartbeatIntervalMs((int) answer.interval().toMillis())
                .assignment(
                        assignment == null
                                ? null
                                : new ShareGroupHeartbeatResponse.Assignment()
                                        .topicPartitions(assignment.byTopic((topicId, partitions) ->
                                                new ShareGroupHeartbeatResponse.TopicPartitions()
                                                        .topicId(topicId)
                                                        .partitions(partitions))));
    }

    private static ShareGroupHeartbeatResponse refused(ApiError error) {
        return new ShareGroupHeartbeatResponse().errorCode(error.error().code()).errorMessage(error.message());
    }

    @Override
    public Optional<ShareGroupHeartbeatResponse> errorResponse(
            ShareGroupHeartbeatRequest request, short version, ErrorCode error) {
        return Optional.of(refused(new ApiError(error, null)));
    }
}
