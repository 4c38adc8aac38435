package io.embeddedcluster.internal.kafka.coordinator.streams;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

// Reference kafka#streams-groups: In Kafka Streams 4.4, a stream thread can die when the coordinator removes it from
// the group. This also happens on real Kafka. Give your application an exception handler that returns `REPLACE_THREAD`.
/** Refuses requests that do not fit the members or the topology of a {@link StreamsGroup}. The messages are those of Apache Kafka 4.4. */
record StreamsFencing(String groupId, StreamsState state) {
    /**
     * Checks the member id, instance id, epoch and topology of a heartbeat.
     *
     * @param maxSize how many members the group can have
     */
    Optional<ApiError> check(StreamsHeartbeat heartbeat, int maxSize) {
        if (heartbeat.joins()) {
            return checkJoin(heartbeat, maxSize).or(() -> checkTags(heartbeat)).or(() -> checkTopology(heartbeat));
        }
        return heartbeat.leaves()
                ? checkMember(heartbeat)
                : checkMember(heartbeat).or(() -> checkEpoch(heartbeat)).or(() -> checkTags(heartbeat));
    }

    private static Optional<ApiError> checkTags(StreamsHeartbeat heartbeat) {
        List<StreamsGroupHeartbeatRequest.KeyValue> tags = heartbeat.body().clientTags();
        return tags == null ? Optional.empty() : checkDistinct(tags, StreamsGroupHeartbeatRequest.KeyValue::key);
    }

    /** Observed: broker 4.4 fails if a key comes twice. */
    private static <T> Optional<ApiError> checkDistinct(List<T> all, Function<T, String> key) {
        return all.stream().map(key).distinct().count() < all.size()
                ? refuse(ErrorCode.UNKNOWN_SERVER_ERROR, null)
                : Optional.empty();
    }

    private Optional<ApiError> checkJoin(StreamsHeartbeat heartbeat, int maxSize) {
        String instanceId = heartbeat.body().instanceId();
        String owner = state.findStatic(instanceId).orElse(null);
        if (owner != null && state.progress(owner).epoch() != TaskProgress.LEAVE_STATIC) {
            return refuse(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Static member " + heartbeat.memberId() + " with instance id " + instanceId
                            + " cannot join the group because the instance id is owned by " + owner + " member.");
        }
        return owner == null
                        && !state.members().containsKey(heartbeat.memberId())
                        && state.members().size() >= maxSize
                ? refuse(
                        ErrorCode.GROUP_MAX_SIZE_REACHED,
                        "The streams group has reached its maximum capacity of " + maxSize + " members.")
                : Optional.empty();
    }

    // Reference kafka#limitations-of-kafka-44: The brokers refuse a changed topology.
    /** A member with an older topology may join, and gets a status. */
    private Optional<ApiError> checkTopology(StreamsHeartbeat heartbeat) {
        StreamsGroupTopologyValue sent =
                Topology.stored(Objects.requireNonNull(heartbeat.body().topology()));
        Topology topology = Topology.of(sent);
        boolean isUpdate = state.hasTopology()
                && topology.epoch() >= state.topology().epoch()
                && !topology.equals(state.topology());
        return checkDistinct(sent.subtopologies(), StreamsGroupTopologyValue.Subtopology::subtopologyId)
                .or(() -> isUpdate
                        ? refuse(ErrorCode.INVALID_REQUEST, "Topology updates are not supported yet.")
                        : Optional.empty());
    }

    private Optional<ApiError> checkMember(StreamsHeartbeat heartbeat) {
        String instanceId = heartbeat.body().instanceId();
        String memberId = heartbeat.memberId();
        if (instanceId == null) {
            return state.members().containsKey(memberId)
                    ? Optional.empty()
                    : refuse(
                            ErrorCode.UNKNOWN_MEMBER_ID,
                            "Member " + memberId + " is not a member of group " + groupId + ".");
        }
        String owner = state.findStatic(instanceId).orElse(null);
        if (owner == null) {
            return refuse(ErrorCode.UNKNOWN_MEMBER_ID, "Instance id " + instanceId + " is unknown.");
        }
        return owner.equals(memberId)
                ? Optional.empty()
                : refuse(
                        ErrorCode.FENCED_INSTANCE_ID,
                        "Static member " + memberId + " with instance id " + instanceId + " was fenced by member "
                                + owner + ".");
    }

    /** If the answer to a heartbeat was lost, the member sends the previous epoch. This is allowed if it runs only assigned tasks. */
    private Optional<ApiError> checkEpoch(StreamsHeartbeat heartbeat) {
        TaskProgress known = state.progress(heartbeat.memberId());
        int epoch = heartbeat.body().memberEpoch();

        boolean isAnswerLost =
                epoch < known.epoch() && epoch == known.previousEpoch() && heartbeat.ownsOnly(known.assigned());
        return epoch == known.epoch() || isAnswerLost
                ? Optional.empty()
                : refuse(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "The streams group member has a " + (epoch > known.epoch() ? "greater" : "smaller")
                                + " member epoch (" + epoch + ") than the one known by the group coordinator ("
                                + known.epoch() + "). The member must abandon all its partitions and rejoin.");
    }

    /** Checks that the topology can run at some time, and that it has the tasks that the member runs. */
    static Optional<ApiError> check(StreamsHeartbeat heartbeat, Layout layout) {
        if (!layout.isReady()) {
            return Optional.of(layout.error()).filter(error -> error.error() != ErrorCode.NONE);
        }
        return heartbeat
                .listedTasks()
                .flatMap(tasks -> layout.complaint(tasks.subtopologyId(), tasks.partitions()).stream())
                .findFirst()
                .map(complaint -> new ApiError(ErrorCode.INVALID_REQUEST, complaint));
    }

    private static Optional<ApiError> refuse(ErrorCode error, @Nullable String message) {
        return Optional.of(new ApiError(error, message));
    }

    /** KIP-1251: a member can get a new epoch while its commit is under way. The commit is valid if it had the tasks at its epoch. */
    ErrorCode checkCommit(String memberId, int epoch, Set<TopicPartition> partitions) {
        ErrorCode error = checkEpoch(memberId, epoch);
        TaskProgress progress = state.progress(memberId);
        if (error != ErrorCode.STALE_MEMBER_EPOCH || epoch > progress.epoch()) {
            return error;
        }
        Map<String, String> readers = state.topology().readers();
        Predicate<TopicPartition> hadTask = partition -> {
            String subtopologyId = readers.get(partition.topic());
            Integer since =
                    subtopologyId == null ? null : progress.since().get(new Task(subtopologyId, partition.partition()));
            return since != null && since <= epoch;
        };
        return partitions.stream().allMatch(hadTask) ? ErrorCode.NONE : error;
    }

    /** Checks the epoch of a member that reads committed offsets. */
    ErrorCode checkEpoch(String memberId, int epoch) {
        if (!state.members().containsKey(memberId)) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        return epoch == state.progress(memberId).epoch() ? ErrorCode.NONE : ErrorCode.STALE_MEMBER_EPOCH;
    }
}
