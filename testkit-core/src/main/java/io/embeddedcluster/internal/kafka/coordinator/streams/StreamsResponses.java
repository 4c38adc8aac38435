package io.embeddedcluster.internal.kafka.coordinator.streams;

import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.StreamsStatus;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.StreamsStatus.Kind;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.rules.StreamsRules;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse.EndpointToPartitions;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse.Status;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse.TaskIds;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the responses to the heartbeats of one {@link StreamsGroup}. It also keeps what the members learn from each other, and what Kafka
 * does not write into the log: a request to shut down, and the epoch of the endpoints for interactive queries.
 */
final class StreamsResponses {
    /** Kafka's defaults of two configs that matter only for warm-up tasks. */
    private static final int TASK_OFFSET_INTERVAL_MILLIS = 60_000;

    private static final long ACCEPTABLE_RECOVERY_LAG = 10_000;

    private final StreamsRules rules;
    private final Supplier<MetadataImage> image;
    private @Nullable String shutdownAskedBy;
    private int endpointEpoch;

    StreamsResponses(StreamsRules rules, Supplier<MetadataImage> image) {
        this.rules = rules;
        this.image = image;
    }

    /** Remembers the first member that asks all members to shut down. */
    void noteShutdown(StreamsHeartbeat heartbeat) {
        if (heartbeat.body().shutdownApplication() && shutdownAskedBy == null) {
            shutdownAskedBy = heartbeat.memberId();
        }
    }

    /** All members have left, so the application may start again. */
    void forgetShutdown() {
        shutdownAskedBy = null;
    }

    // Reference kafka#limitations-of-kafka-44: If a heartbeat response that assigns new tasks to a member is lost, the
    // member does not start these tasks until its assignment changes again.
    /** Returns the response to a heartbeat that has changed the group in this way. */
    StreamsGroupHeartbeatResponse respond(
            StreamsHeartbeat heartbeat, StreamsState before, StreamsState now, GroupConfig config) {
        String memberId = heartbeat.memberId();
        String formerId = before.findStatic(heartbeat.body().instanceId()).orElse(memberId);
        Tasks tasks = now.progress(memberId).assigned();
        boolean haveTasksChanged = !tasks.equals(before.progress(formerId).assigned());
        StreamsGroupHeartbeatResponse response = new StreamsGroupHeartbeatResponse()
                .memberId(memberId)
                .memberEpoch(now.progress(memberId).epoch())
                .heartbeatIntervalMs(config.intValue("streams.heartbeat.interval.ms"))
                .taskOffsetIntervalMs(TASK_OFFSET_INTERVAL_MILLIS)
                .acceptableRecoveryLag(ACCEPTABLE_RECOVERY_LAG);
        // As in Kafka 4.4, a member does not get its tasks again if the response with them was lost.
        if (rules.sendsTasks(heartbeat.joins(), haveTasksChanged)) {
            response.activeTasks(listed(tasks.active()))
                    .standbyTasks(listed(tasks.standby()))
                    .warmupTasks(List.of());
        }
        Object endpoint = now.member(memberId).userEndpoint();
        Object formerEndpoint =
                before.members().containsKey(formerId) ? before.member(formerId).userEndpoint() : null;
        if (!Objects.equals(endpoint, formerEndpoint) || (haveTasksChanged && endpoint != null)) {
            endpointEpoch++;
        }
        return response.endpointInformationEpoch(endpointEpoch)
                .partitionsByUserEndpoint(
                        endpointEpoch == heartbeat.body().endpointInformationEpoch() ? null : endpoints(now));
    }

    // Reference kafka#limitations-of-kafka-44: If the application sets `application.server`, and a source topic is
    // missing or badly partitioned, its heartbeat fails with `UNKNOWN_SERVER_ERROR`.
    /** Observed: broker 4.4 fails if it must list endpoints while source topics are missing or badly partitioned. */
    static boolean fails(StreamsGroupHeartbeatResponse response, Layout layout) {
        List<EndpointToPartitions> endpoints = response.partitionsByUserEndpoint();
        return endpoints != null
                && !endpoints.isEmpty()
                && !layout.isReady()
                && layout.missing().isEmpty();
    }

    private static List<TaskIds> listed(SortedSet<Task> tasks) {
        return Task.list(
                tasks, (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions));
    }

    private List<EndpointToPartitions> endpoints(StreamsState state) {
        List<EndpointToPartitions> all = new ArrayList<>();
        state.members().forEach((memberId, member) -> {
            StreamsGroupMemberMetadataValue.Endpoint endpoint = member.userEndpoint();
            Tasks tasks = state.progress(memberId).assigned();
            if (endpoint != null) {
                all.add(new EndpointToPartitions()
                        .userEndpoint(new StreamsGroupHeartbeatResponse.Endpoint()
                                .host(endpoint.host())
                                .port(endpoint.port()))
                        .activePartitions(partitions(state.topology(), tasks.active()))
                        .standbyPartitions(partitions(state.topology(), tasks.standby())));
            }
        });
        return all;
    }

    private List<StreamsGroupHeartbeatResponse.TopicPartition> partitions(Topology topology, SortedSet<Task> tasks) {
        return topology.partitions(
                tasks,
                image.get(),
                (topic, partitions) -> new StreamsGroupHeartbeatResponse.TopicPartition()
                        .topic(topic)
                        .partitions(partitions));
    }

    /**
     * Returns the statuses of a member, in Kafka's order and words.
     *
     * @param delay the config that delays the assignment; null if none does
     */
    List<Status> statuses(
            StreamsGroupMemberMetadataValue member,
            Topology topology,
            @Nullable String delay,
            Layout layout,
            GroupConfig config) {
        List<StreamsStatus> all = new ArrayList<>();
        if (member.topologyEpoch() < topology.epoch()) {
            all.add(new StreamsStatus(
                    Kind.STALE_TOPOLOGY,
                    "The member's topology epoch " + member.topologyEpoch() + " is behind the group's topology epoch "
                            + topology.epoch() + "."));
        }
        if (delay != null) {
            all.add(new StreamsStatus(
                    Kind.ASSIGNMENT_DELAYED, "Assignment delayed due to the configured " + delay + "."));
        }
        Optional.ofNullable(layout.obstacle()).ifPresent(all::add);
        if (shutdownAskedBy != null) {
            all.add(new StreamsStatus(
                    Kind.SHUTDOWN_APPLICATION,
                    "Streams group member " + shutdownAskedBy
                            + " encountered a fatal error and requested a shutdown for the entire application."));
        }
        List<String> missingTags = new ArrayList<>(config.listValue("streams.rack.aware.assignment.tags"));
        member.clientTags().forEach(tag -> missingTags.remove(tag.key()));
        if (!missingTags.isEmpty()) {
            all.add(new StreamsStatus(
                    Kind.MISSING_CLIENT_TAGS,
                    "Missing required client tags for rack-aware standby assignment: " + missingTags
                            + ". Configure them via 'client.tag.<tagKey>' in your Streams config."));
        }
        return all.stream()
                .map(status -> new Status().statusCode(status.kind().code()).statusDetail(status.detail()))
                .toList();
    }
}
