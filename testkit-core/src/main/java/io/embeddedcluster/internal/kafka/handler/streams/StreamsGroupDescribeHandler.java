package io.embeddedcluster.internal.kafka.handler.streams;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsGroup;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsGroups;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsState;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.StickyAssignor;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.Assignment;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.Endpoint;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.KeyValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.Member;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.Subtopology;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.TaskIds;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.TaskOffset;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeResponse.TopicInfo;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes streams groups with their topology and their members.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>1: the name of the assignor; the description of the processors, which only a plugin of the broker could store
 * </ul>
 */
public final class StreamsGroupDescribeHandler
        extends RequestHandler<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> {
    private static final byte DESCRIPTION_NOT_REQUESTED = 0;
    private static final byte DESCRIPTION_NOT_STORED = 1;

    private final CoordinatorRuntime<GroupShard> groups;
    private final StreamsGroups streams;

    StreamsGroupDescribeHandler(CoordinatorRuntime<GroupShard> groups, StreamsGroups streams) {
        super(ApiKey.STREAMS_GROUP_DESCRIBE, StreamsGroupDescribeRequest.TYPE);
        this.groups = groups;
        this.streams = streams;
    }

    @Override
    protected ErrorCode authorize(Request<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> request) {
        return streams.checkFeature();
    }

    @Override
    public void handle(Request<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> request) {
        request.respond(new StreamsGroupDescribeResponse()
                .groups(request.body().groupIds().stream()
                        .map(groupId -> describe(groupId, request.body(), request.rights()))
                        .toList()));
    }

    private DescribedGroup describe(String groupId, StreamsGroupDescribeRequest body, Rights rights) {
        if (rights.refuses(DESCRIBE, GROUP, groupId)) {
            return refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED);
        } else if (groupId.isEmpty()) {
            return refused(groupId, ErrorCode.INVALID_GROUP_ID);
        }
        return groups.shardOf(groupId)
                .<DescribedGroup>fold(
                        shard -> shard.find(groupId, StreamsGroup.class)
                                .map(group -> describe(group, body, rights))
                                .orElseGet(() -> refused(groupId, ErrorCode.GROUP_ID_NOT_FOUND)
                                        .errorMessage(StreamsGroups.notFound(shard, groupId)
                                                .message())),
                        error -> refused(groupId, error));
    }

    private static DescribedGroup describe(StreamsGroup group, StreamsGroupDescribeRequest body, Rights rights) {
        StreamsState state = group.state();
        Topology topology = state.topology();
        if (Topology.topics(topology.subtopologies().values()).stream()
                .anyMatch(topic -> rights.refuses(DESCRIBE, TOPIC, topic))) {
            return refused(group.groupId(), ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                    .errorMessage("The described group uses topics that the client is not authorized to describe.");
        }
        Layout layout = group.layout().filter(Layout::isReady).orElse(null);
        return new DescribedGroup()
                .groupId(group.groupId())
                .groupState(state.kafkaName())
                .groupEpoch(state.epoch())
                .assignmentEpoch(state.targetEpoch())
                .assignorName(StickyAssignor.NAME)
                .topology(new StreamsGroupDescribeResponse.Topology()
                        .epoch(topology.epoch())
                        .subtopologies(topology.subtopologies().values().stream()
                                .map(part -> subtopology(part, layout))
                                .toList()))
                .topologyDescriptionStatus(
                        body.includeTopologyDescription() ? DESCRIPTION_NOT_STORED : DESCRIPTION_NOT_REQUESTED)
                .members(state.members().entrySet().stream()
                        .map(member -> member(group, member.getKey(), member.getValue()))
                        .toList())
                .authorizedOperations(
                        body.includeAuthorizedOperations()
                                ? rights.operationsOn(GROUP, group.groupId())
                                : Rights.NOT_REQUESTED);
    }

    private static Subtopology subtopology(StreamsGroupTopologyValue.Subtopology part, @Nullable Layout layout) {
        return new Subtopology()
                .subtopologyId(part.subtopologyId())
                .sourceTopics(part.sourceTopics().stream().sorted().toList())
                .repartitionSinkTopics(
                        part.repartitionSinkTopics().stream().sorted().toList())
                .stateChangelogTopics(topics(part.stateChangelogTopics(), layout))
                .repartitionSourceTopics(topics(part.repartitionSourceTopics(), layout));
    }

    /** Until the application can run, a topic has the number of partitions that the application has sent. */
    private static List<TopicInfo> topics(List<StreamsGroupTopologyValue.TopicInfo> topics, @Nullable Layout layout) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .name(topic.name())
                        .partitions(layout == null ? topic.partitions() : layout.partitionCount(topic))
                        .replicationFactor(topic.replicationFactor())
                        .topicConfigs(topic.topicConfigs().stream()
                                .map(config -> new KeyValue().key(config.key()).value(config.value()))
                                .toList()))
                .sorted(Comparator.comparing(TopicInfo::name))
                .toList();
    }

    private static Member member(StreamsGroup group, String memberId, StreamsGroupMemberMetadataValue member) {
        TaskProgress progress = group.state().progress(memberId);
        StreamsGroupMemberMetadataValue.Endpoint endpoint = member.userEndpoint();
        return new Member()
                .memberId(memberId)
                .memberEpoch(progress.epoch())
                .instanceId(member.instanceId())
                .rackId(member.rackId())
                .clientId(member.clientId())
                .clientHost(member.clientHost())
                .topologyEpoch(member.topologyEpoch())
                .processId(member.processId())
                .userEndpoint(
                        endpoint == null
                                ? null
                                : new Endpoint().host(endpoint.host()).port(endpoint.port()))
                .clientTags(member.clientTags().stream()
                        .map(tag -> new KeyValue().key(tag.key()).value(tag.value()))
                        .toList())
                .taskOffsets(offsets(group.offsets().reached(memberId)))
                .taskEndOffsets(offsets(group.offsets().ends(memberId)))
                .assignment(assignment(progress.assigned()))
                .targetAssignment(assignment(group.state().target(memberId)));
    }

    private static List<TaskOffset> offsets(Map<Task, Long> offsets) {
        List<TaskOffset> listed = new ArrayList<>();
        offsets.forEach((task, offset) -> listed.add(new TaskOffset()
                .subtopologyId(task.subtopologyId())
                .partition(task.partition())
                .offset(offset)));
        return listed;
    }

    private static Assignment assignment(Tasks tasks) {
        BiFunction<String, List<Integer>, TaskIds> ids =
                (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
        return new Assignment()
                .activeTasks(Task.list(tasks.active(), ids))
                .standbyTasks(Task.list(tasks.standby(), ids));
    }

    private static DescribedGroup refused(String groupId, ErrorCode error) {
        return new DescribedGroup().groupId(groupId).errorCode(error.code());
    }

    @Override
    public Optional<StreamsGroupDescribeResponse> errorResponse(
            StreamsGroupDescribeRequest request, short version, ErrorCode error) {
        return Optional.of(new StreamsGroupDescribeResponse()
                .groups(request.groupIds().stream()
                        .map(groupId -> refused(groupId, error))
                        .toList()));
    }
}
