package io.embeddedcluster.internal.kafka.coordinator.streams;

import static java.util.Objects.requireNonNullElse;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue.Endpoint;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue.KeyValue;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A valid heartbeat of a member. It contains only the values that have changed since the last heartbeat.
 *
 * @param answer gets the response, and the layout if the coordinator must create internal topics
 */
public record StreamsHeartbeat(
        StreamsGroupHeartbeatRequest body,
        String clientId,
        String clientHost,
        BiConsumer<StreamsGroupHeartbeatResponse, @Nullable Layout> answer) {
    /** The rebalance timeout of a heartbeat that does not change it. */
    public static final int NOT_SAID = -1;

    /** Answers with an error. */
    public void refuse(ApiError error) {
        answer.accept(
                new StreamsGroupHeartbeatResponse()
                        .errorCode(error.error().code())
                        .errorMessage(error.message()),
                null);
    }

    String memberId() {
        return body.memberId();
    }

    boolean joins() {
        return body.memberEpoch() == TaskProgress.JOIN;
    }

    boolean leaves() {
        return body.memberEpoch() < TaskProgress.JOIN;
    }

    /** {@return the tasks that the member runs; null if it does not say} */
    @Nullable
    Tasks owned() {
        return body.activeTasks() == null ? null : new Tasks(read(body.activeTasks()), read(body.standbyTasks()));
    }

    private static SortedSet<Task> read(@Nullable List<TaskIds> tasks) {
        return Task.read(requireNonNullElse(tasks, List.of()), TaskIds::subtopologyId, TaskIds::partitions);
    }

    /** Returns whether the member lists its tasks, and only these tasks. As in Kafka, even a subtopology without partitions counts. */
    boolean ownsOnly(Tasks assigned) {
        return isPartOf(body.activeTasks(), assigned.active())
                && isPartOf(body.standbyTasks(), assigned.standby())
                && isPartOf(body.warmupTasks(), Set.of());
    }

    private static boolean isPartOf(@Nullable List<TaskIds> listed, Set<Task> tasks) {
        return listed != null
                && tasks.containsAll(read(listed))
                && listed.stream()
                        .allMatch(each -> tasks.stream()
                                .anyMatch(task -> task.subtopologyId().equals(each.subtopologyId())));
    }

    /** {@return the tasks that the member runs in any role, as it has listed them} */
    Stream<TaskIds> listedTasks() {
        return Stream.of(body.activeTasks(), body.standbyTasks(), body.warmupTasks())
                .filter(Objects::nonNull)
                .flatMap(List::stream);
    }

    /**
     * Returns a member with the values of this heartbeat.
     *
     * @param known the member before; null if it is new
     */
    StreamsGroupMemberMetadataValue update(@Nullable StreamsGroupMemberMetadataValue known) {
        StreamsGroupMemberMetadataValue before = known != null
                ? known
                : new StreamsGroupMemberMetadataValue().instanceId(null).rackId(null);
        StreamsGroupHeartbeatRequest.Topology topology = body.topology();
        StreamsGroupHeartbeatRequest.Endpoint endpoint = body.userEndpoint();
        List<StreamsGroupHeartbeatRequest.KeyValue> tags = body.clientTags();
        Endpoint keptEndpoint = joins() ? null : before.userEndpoint();
        return new StreamsGroupMemberMetadataValue()
                .instanceId(body.instanceId() == null ? before.instanceId() : body.instanceId())
                .rackId(body.rackId() == null ? before.rackId() : body.rackId())
                .clientId(clientId)
                .clientHost(clientHost)
                .rebalanceTimeoutMs(
                        body.rebalanceTimeoutMs() == NOT_SAID ? before.rebalanceTimeoutMs() : body.rebalanceTimeoutMs())
                .topologyEpoch(topology == null ? before.topologyEpoch() : topology.epoch())
                .processId(requireNonNullElse(body.processId(), before.processId()))
                .userEndpoint(
                        endpoint == null
                                ? keptEndpoint
                                : new Endpoint().host(endpoint.host()).port(endpoint.port()))
                .clientTags(
                        tags == null
                                ? before.clientTags()
                                : tags.stream()
                                        .map(tag ->
                                                new KeyValue().key(tag.key()).value(tag.value()))
                                        .sorted(Comparator.comparing(KeyValue::key))
                                        .toList());
    }
}
