package io.embeddedcluster.internal.kafka.handler.streams;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.controller.NewTopic;
import io.embeddedcluster.internal.kafka.controller.TopicAutoCreator;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsGroups;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsHeartbeat;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.StreamsStatus.Kind;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse.Status;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue.TopicInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

// Reference kafka#streams-groups: With ACLs, the application needs `READ` on its group, `DESCRIBE` on its topics, and
// `CREATE` on its internal topics.
/**
 * Handles heartbeats of the members of streams groups. The first heartbeat contains the topology, and the responses contain the tasks. The
 * handler creates missing internal topics, with the rights and the quota of the member.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>1: the status for missing client tags; the acceptable recovery lag has 64 bits
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1071%3A+Streams+Rebalance+Protocol KIP-1071
 */
public final class StreamsGroupHeartbeatHandler
        extends RequestHandler<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> {
    private static final short FIRST_VERSION_WITH_MISSING_TAGS = 1;
    private static final int MAX_NAMED_FAILURES = 3;

    private final CoordinatorRuntime<GroupShard> groups;
    private final StreamsGroups streams;
    private final TopicAutoCreator topicCreator;

    StreamsGroupHeartbeatHandler(
            CoordinatorRuntime<GroupShard> groups, StreamsGroups streams, TopicAutoCreator topicCreator) {
        super(ApiKey.STREAMS_GROUP_HEARTBEAT, StreamsGroupHeartbeatRequest.TYPE);
        this.groups = groups;
        this.streams = streams;
        this.topicCreator = topicCreator;
    }

    @Override
    protected ErrorCode authorize(Request<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> request) {
        ErrorCode error = streams.checkFeature();
        return error != ErrorCode.NONE
                ? error
                : request.rights().check(READ, GROUP, request.body().groupId());
    }

    @Override
    public void handle(Request<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> request) {
        StreamsGroupHeartbeatRequest body = request.body();
        StreamsHeartbeat heartbeat = new StreamsHeartbeat(
                body,
                request.context().clientId(),
                request.context().clientHost(),
                (response, layout) ->
                        request.later(() -> respond(request, response, layout)).run());
        StreamsGroupHeartbeatRequest.Topology topology = body.topology();
        List<String> topics = topology == null
                ? List.of()
                : Topology.topics(Topology.stored(topology).subtopologies());
        HeartbeatRules.checkNames(topics)
                .or(() -> topics.stream()
                        .filter(topic -> request.rights().refuses(DESCRIBE, TOPIC, topic))
                        .findFirst()
                        .map(topic -> new ApiError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null)))
                .or(() -> HeartbeatRules.check(body))
                .ifPresentOrElse(
                        heartbeat::refuse,
                        () -> groups.shardOf(body.groupId())
                                .ifPresentOrElse(shard -> streams.heartbeat(shard, heartbeat), request::refuse));
    }

    private void respond(
            Request<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> request,
            StreamsGroupHeartbeatResponse response,
            @Nullable Layout layout) {
        List<Status> statuses = new ArrayList<>(Objects.requireNonNull(response.status()));
        statuses.removeIf(status -> status.statusCode() == Kind.MISSING_CLIENT_TAGS.code()
                && request.version() < FIRST_VERSION_WITH_MISSING_TAGS);
        for (Status status : statuses) {
            if (layout != null && status.statusCode() == Kind.MISSING_INTERNAL_TOPICS.code()) {
                status.statusDetail(status.statusDetail() + create(layout, request));
            }
        }
        request.respond(response.status(statuses));
    }

    // Reference kafka#answers: an internal topic of a streams group cannot be created | the response to a later
    // heartbeat gives the reason | the response to the first heartbeat gives the reason, and a quota can throttle this
    // heartbeat
    /** Starts to create the missing topics. Returns the end of the status, which says why this is impossible; empty if it is possible. */
    private String create(Layout layout, Request<?, ?> request) {
        List<String> forbidden = layout.missing().stream()
                .map(TopicInfo::name)
                .filter(request.rights()::refusesCreation)
                .toList();
        if (!forbidden.isEmpty()) {
            return "; Unauthorized to CREATE on topics " + String.join(",", forbidden) + ".";
        }
        List<String> failures = new ArrayList<>();
        for (TopicInfo topic : layout.missing()) {
            topicCreator
                    .create(
                            newTopic(topic, layout),
                            partitions -> request.meter().admitsMutation(partitions, true))
                    .ifPresent(reason -> failures.add(topic.name() + " (" + reason + ")"));
        }
        int more = failures.size() - MAX_NAMED_FAILURES;
        return failures.isEmpty()
                ? ""
                : failures.stream()
                        .limit(MAX_NAMED_FAILURES)
                        .collect(Collectors.joining(
                                ", ", "; Creation failed: ", more > 0 ? " and " + more + " more." : "."));
    }

    private static NewTopic newTopic(TopicInfo topic, Layout layout) {
        return new NewTopic(
                topic.name(),
                layout.partitionCount(topic),
                topic.replicationFactor() == 0 ? NewTopic.DEFAULT : topic.replicationFactor(),
                List.of(),
                topic.topicConfigs().stream()
                        .map(config -> new NewTopic.Setting(config.key(), config.value()))
                        .toList());
    }

    @Override
    public Optional<StreamsGroupHeartbeatResponse> errorResponse(
            StreamsGroupHeartbeatRequest request, short version, ErrorCode error) {
        return Optional.of(new StreamsGroupHeartbeatResponse().errorCode(error.code()));
    }
}
