package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.ConsumerHeartbeat;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.HeartbeatAnswer;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.PartitionAssignor;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Handles heartbeats of members with the consumer protocol. The heartbeat contains the member's subscription and its partitions, the
 * response contains its assignment.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>1: subscription by a regular expression; members generate their member ids
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-848%3A+The+Next+Generation+of+the+Consumer+Rebalance+Protocol KIP-848
 */
public final class ConsumerGroupHeartbeatHandler
        extends RequestHandler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> {

    private static final short FIRST_VERSION_WITH_OWN_IDS = 1;
    private static final int NOT_SAID = -1;

    private final CoordinatorRuntime<GroupShard> groups;
    private final boolean isEnabled;

    ConsumerGroupHeartbeatHandler(CoordinatorRuntime<GroupShard> groups, boolean isEnabled) {
        super(ApiKey.CONSUMER_GROUP_HEARTBEAT, ConsumerGroupHeartbeatRequest.TYPE);
        this.groups = groups;
        this.isEnabled = isEnabled;
    }

    @Override
    protected ErrorCode authorize(Request<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> request) {
        if (!isEnabled) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        ErrorCode error = request.rights().check(READ, GROUP, request.body().groupId());
        List<String> topics = request.body().subscribedTopicNames();
        if (error == ErrorCode.NONE && topics != null) {
            for (String topic : topics) {
                if (request.rights().refuses(DESCRIBE, TOPIC, topic)) {
                    return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
                }
            }
        }
        return error;
    }

    @Override
    public void handle(Request<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> request) {
        ConsumerGroupHeartbeatRequest body = request.body();
        Optional<String> complaint = complaint(body, request.version());
        if (complaint.isPresent()) {
            request.respond(refused(ErrorCode.INVALID_REQUEST, complaint.get()));
            return;
        }
        String assignor = body.serverAssignor();
        if (assignor != null
                && Arrays.stream(PartitionAssignor.values())
                        .noneMatch(each -> each.kafkaName().equals(assignor))) {
            request.respond(refused(
                    ErrorCode.UNSUPPORTED_ASSIGNOR, "no assignor " + assignor + " (expected: uniform or range)"));
            return;
        }
        groups.shardOf(body.groupId())
                .ifPresentOrElse(
                        shard -> shard.heartbeat(
                                body.groupId(),
                                heartbeat(
                                        body,
                                        request.context().clientId(),
                                        request.context().clientHost(),
                                        request.rights()),
                                request.later(answer -> request.respond(response(answer)))),
                        error -> request.respond(refused(error, null)));
    }

    /** Returns the first mistake in the request. */
    private static Optional<String> complaint(ConsumerGroupHeartbeatRequest body, short version) {
        if (body.groupId().isEmpty()) {
            return Optional.of("an empty group id");
        }
        if (isEmpty(body.instanceId()) || isEmpty(body.rackId())) {
            return Optional.of("an empty instance id or rack (expected: a name, or null)");
        }
        boolean joins = body.memberEpoch() == ConsumerHeartbeat.JOIN;
        boolean mayBeNew = joins || body.memberEpoch() == ConsumerHeartbeat.LEAVE_STATIC;
        if (body.memberId().isEmpty() && (!mayBeNew || version >= FIRST_VERSION_WITH_OWN_IDS)) {
            return Optional.of("an empty member id");
        }
        if (body.memberEpoch() < ConsumerHeartbeat.LEAVE_STATIC) {
            return Optional.of("member epoch " + body.memberEpoch() + " (expected: -2 or more)");
        }
        if (body.memberEpoch() == ConsumerHeartbeat.LEAVE_STATIC && body.instanceId() == null) {
            return Optional.of("member epoch -2 without an instance id");
        }
        return joins ? validateJoin(body) : Optional.empty();
    }

    private static Optional<String> validateJoin(ConsumerGroupHeartbeatRequest body) {
        if (body.rebalanceTimeoutMs() == NOT_SAID) {
            return Optional.of("a member joins without a rebalance timeout");
        }
        if (body.topicPartitions() == null || !body.topicPartitions().isEmpty()) {
            return Optional.of("a member joins without an empty list of partitions");
        }
        return body.subscribedTopicNames() == null && body.subscribedTopicRegex() == null
                ? Optional.of("a member joins without a subscription")
                : Optional.empty();
    }

    private static boolean isEmpty(@Nullable String text) {
        return text != null && text.isEmpty();
    }

    private static ConsumerHeartbeat heartbeat(
            ConsumerGroupHeartbeatRequest body, String clientId, String clientHost, Rights rights) {
        List<String> topics = body.subscribedTopicNames();
        List<ConsumerGroupHeartbeatRequest.TopicPartitions> owned = body.topicPartitions();
        return new ConsumerHeartbeat(
                new MemberIdentity(body.memberId(), body.instanceId()),
                body.memberEpoch(),
                clientId,
                clientHost,
                body.rackId(),
                body.rebalanceTimeoutMs() == NOT_SAID ? null : Duration.ofMillis(body.rebalanceTimeoutMs()),
                topics == null ? null : new TreeSet<>(topics),
                body.subscribedTopicRegex(),
                body.serverAssignor(),
                owned == null ? null : Assignment.of(owned, topic -> topic.topicId(), topic -> topic.partitions()),
                topic -> rights.allows(DESCRIBE, TOPIC, topic));
    }

    private static ConsumerGroupHeartbeatResponse response(HeartbeatAnswer answer) {
        if (answer.error() != ErrorCode.NONE) {
            return refused(answer.error(), answer.reason());
        }
        Assignment assignment = answer.assignment();
        return new ConsumerGroupHeartbeatResponse()
                .memberId(answer.memberId())
                .memberEpoch(answer.epoch())
                .heartbeatIntervalMs((int) answer.interval().toMillis())
                .assignment(
                        assignment == null
                                ? null
                                : new ConsumerGroupHeartbeatResponse.Assignment()
                                        .topicPartitions(assignment.byTopic((topicId, partitions) ->
                                                new ConsumerGroupHeartbeatResponse.TopicPartitions()
                                                        .topicId(topicId)
                                                        .partitions(partitions))));
    }

    private static ConsumerGroupHeartbeatResponse refused(ErrorCode error, @Nullable String reason) {
        return new ConsumerGroupHeartbeatResponse().errorCode(error.code()).errorMessage(reason);
    }

    @Override
    public Optional<ConsumerGroupHeartbeatResponse> errorResponse(
            ConsumerGroupHeartbeatRequest request, short version, ErrorCode error) {
        return Optional.of(refused(error, null));
    }
}
