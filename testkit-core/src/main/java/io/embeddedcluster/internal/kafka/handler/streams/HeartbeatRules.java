package io.embeddedcluster.internal.kafka.handler.streams;

import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsHeartbeat;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

// Reference kafka#limitations-of-kafka-44: The brokers refuse source topics that a pattern selects.
/** Finds the mistakes of a heartbeat that need no knowledge of its group. Their order and the messages are those of Apache Kafka 4.4. */
final class HeartbeatRules {
    private HeartbeatRules() {}

    /** Checks the names of the topics of a topology. */
    static Optional<ApiError> checkNames(List<String> topics) {
        return named(topics, TopicName::isInternal)
                .map(names -> "Use of Kafka internal topics " + names + " in a Kafka Streams topology is prohibited.")
                .or(() -> named(topics, name -> TopicName.complaint(name).isPresent())
                        .map(names -> "Topic names " + names + " are not valid topic names."))
                .map(message -> new ApiError(ErrorCode.STREAMS_INVALID_TOPOLOGY, message));
    }

    private static Optional<String> named(List<String> topics, Predicate<String> isWrong) {
        return topics.stream().filter(isWrong).reduce((some, next) -> some + "," + next);
    }

    /** Returns the first mistake in the fields of a request. */
    static Optional<ApiError> check(StreamsGroupHeartbeatRequest body) {
        StreamsGroupHeartbeatRequest.Topology topology = body.topology();
        List<Subtopology> parts = topology == null ? List.of() : topology.subtopologies();
        int epoch = body.memberEpoch();
        boolean listsTasks = body.activeTasks() != null;
        return invalidIf(
                        parts.stream().anyMatch(part -> !part.sourceTopicRegex().isEmpty()),
                        "Regular expressions for source topics are not supported yet.")
                .or(() -> notBlank("MemberId", body.memberId()))
                .or(() -> notBlank("GroupId", body.groupId()))
                .or(() -> notBlank("InstanceId", body.instanceId()))
                .or(() -> notBlank("RackId", body.rackId()))
                .or(() -> epoch == TaskProgress.JOIN ? checkJoin(body, parts) : Optional.empty())
                .or(() -> invalidIf(
                        epoch == TaskProgress.LEAVE_STATIC && body.instanceId() == null, "InstanceId can't be null."))
                .or(() -> invalidIf(
                        epoch < TaskProgress.LEAVE_STATIC,
                        "MemberEpoch is " + epoch + ", but must be greater than or equal to -2."))
                .or(() -> invalidIf(
                        listsTasks == (body.standbyTasks() == null) || listsTasks == (body.warmupTasks() == null),
                        "If one task-type is non-null, all must be non-null."))
                .or(() -> invalidIf(
                        epoch != TaskProgress.JOIN && topology != null,
                        "Topology can only be provided when (re-)joining."));
    }

    private static Optional<ApiError> checkJoin(StreamsGroupHeartbeatRequest body, List<Subtopology> parts) {
        return invalidIf(
                        body.rebalanceTimeoutMs() == StreamsHeartbeat.NOT_SAID,
                        "RebalanceTimeoutMs must be provided in first request.")
                .or(() -> noTasks("ActiveTasks", body.activeTasks()))
                .or(() -> noTasks("StandbyTasks", body.standbyTasks()))
                .or(() -> noTasks("WarmupTasks", body.warmupTasks()))
                .or(() -> invalidIf(body.topology() == null, "Topology must be non-null when (re-)joining."))
                .or(() -> parts.stream()
                        .flatMap(part -> part.stateChangelogTopics().stream())
                        .filter(topic -> topic.partitions() != 0)
                        .findFirst()
                        .map(topic -> new ApiError(
                                ErrorCode.STREAMS_INVALID_TOPOLOGY,
                                "Changelog topic " + topic.name()
                                        + " must have an undefined partition count, but it is set to "
                                        + topic.partitions() + ".")));
    }

    private static Optional<ApiError> notBlank(String field, @Nullable String text) {
        return invalidIf(text != null && text.isBlank(), field + " can't be empty.");
    }

    private static Optional<ApiError> noTasks(String field, @Nullable List<?> tasks) {
        return invalidIf(tasks == null || !tasks.isEmpty(), field + " must be empty when (re-)joining.");
    }

    private static Optional<ApiError> invalidIf(boolean isWrong, String message) {
        return isWrong ? Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, message)) : Optional.empty();
    }
}
