package io.embeddedcluster.internal.kafka.coordinator.streams;

import static java.util.Objects.requireNonNullElse;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupCurrentMemberAssignmentKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupCurrentMemberAssignmentValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTargetAssignmentMemberKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTargetAssignmentMemberValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTargetAssignmentMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTargetAssignmentMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records of one {@link StreamsGroup} in {@code __consumer_offsets}, in Kafka's format. */
record StreamsRecords(String groupId) {
    private static final short VERSION = 0;

    /** The log has the position of a member's state in this list, counted from 1. */
    private static final List<TaskProgress.State> STATES = List.of(TaskProgress.State.values());

    /** {@return the id of the group that the record belongs to; empty if it is no record of a streams group} */
    static Optional<String> groupOf(CoordinatorRecord record) {
        return switch (record.kind()) {
            case StreamsGroupMetadataKey.API_KEY,
                    StreamsGroupTargetAssignmentMetadataKey.API_KEY,
                    StreamsGroupTopologyKey.API_KEY ->
                Optional.of(record.keyAs(StreamsGroupMetadataKey.TYPE).groupId()); // these keys have the same fields
            case StreamsGroupMemberMetadataKey.API_KEY,
                    StreamsGroupTargetAssignmentMemberKey.API_KEY,
                    StreamsGroupCurrentMemberAssignmentKey.API_KEY ->
                Optional.of(memberOf(record).groupId());
            default -> Optional.empty();
        };
    }

    /** Reads the key of any record about one member. These keys have the same fields. */
    static StreamsGroupMemberMetadataKey memberOf(CoordinatorRecord record) {
        return record.keyAs(StreamsGroupMemberMetadataKey.TYPE);
    }

    CoordinatorRecord metadata(@Nullable StreamsGroupMetadataValue value) {
        return record(StreamsGroupMetadataKey.TYPE, new StreamsGroupMetadataKey().groupId(groupId), value);
    }

    CoordinatorRecord topology(@Nullable StreamsGroupTopologyValue value) {
        return record(StreamsGroupTopologyKey.TYPE, new StreamsGroupTopologyKey().groupId(groupId), value);
    }

    CoordinatorRecord assignment(@Nullable StreamsGroupTargetAssignmentMetadataValue value) {
        return record(
                StreamsGroupTargetAssignmentMetadataKey.TYPE,
                new StreamsGroupTargetAssignmentMetadataKey().groupId(groupId),
                value);
    }

    CoordinatorRecord member(String memberId, @Nullable StreamsGroupMemberMetadataValue value) {
        return record(
                StreamsGroupMemberMetadataKey.TYPE,
                new StreamsGroupMemberMetadataKey().groupId(groupId).memberId(memberId),
                value);
    }

    CoordinatorRecord target(String memberId, @Nullable Tasks target) {
        BiFunction<String, List<Integer>, StreamsGroupTargetAssignmentMemberValue.TaskIds> ids =
                (id, partitions) -> new StreamsGroupTargetAssignmentMemberValue.TaskIds()
                        .subtopologyId(id)
                        .partitions(partitions);
        return record(
                StreamsGroupTargetAssignmentMemberKey.TYPE,
                new StreamsGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId),
                target == null
                        ? null
                        : new StreamsGroupTargetAssignmentMemberValue()
                                .activeTasks(Task.list(target.active(), ids))
                                .standbyTasks(Task.list(target.standby(), ids)));
    }

    static Tasks read(StreamsGroupTargetAssignmentMemberValue value) {
        Function<List<StreamsGroupTargetAssignmentMemberValue.TaskIds>, SortedSet<Task>> read =
                listed -> Task.read(listed, each -> each.subtopologyId(), each -> each.partitions());
        return new Tasks(read.apply(value.activeTasks()), read.apply(value.standbyTasks()));
    }

    CoordinatorRecord progress(String memberId, @Nullable TaskProgress progress) {
        return record(
                StreamsGroupCurrentMemberAssignmentKey.TYPE,
                new StreamsGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId),
                progress == null
                        ? null
                        : new StreamsGroupCurrentMemberAssignmentValue()
                                .memberEpoch(progress.epoch())
                                .previousMemberEpoch(progress.previousEpoch())
                                .state((byte) (STATES.indexOf(progress.state()) + 1))
                                .activeTasks(withEpochs(progress.assigned().active(), progress))
                                .standbyTasks(Task.list(progress.assigned().standby(), StreamsRecords::ids))
                                .activeTasksPendingRevocation(
                                        withEpochs(progress.revoking().active(), progress))
                                .standbyTasksPendingRevocation(
                                        Task.list(progress.revoking().standby(), StreamsRecords::ids)));
    }

    private static List<TaskIds> withEpochs(SortedSet<Task> tasks, TaskProgress progress) {
        return Task.list(
                tasks,
                (id, partitions) -> ids(id, partitions)
                        .assignmentEpochs(partitions.stream()
                                .map(partition ->
                                        progress.since().getOrDefault(new Task(id, partition), progress.epoch()))
                                .toList()));
    }

    private static TaskIds ids(String subtopologyId, List<Integer> partitions) {
        return new TaskIds().subtopologyId(subtopologyId).partitions(partitions);
    }

    static TaskProgress read(StreamsGroupCurrentMemberAssignmentValue value) {
        SortedMap<Task, Integer> since = new TreeMap<>();
        Stream.concat(value.activeTasks().stream(), value.activeTasksPendingRevocation().stream())
                .forEach(each -> {
                    List<Integer> epochs = requireNonNullElse(each.assignmentEpochs(), List.of());
                    for (int i = 0; i < epochs.size(); i++) {
                        since.put(
                                new Task(each.subtopologyId(), each.partitions().get(i)), epochs.get(i));
                    }
                });
        return new TaskProgress(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                STATES.get(value.state() - 1),
                new Tasks(read(value.activeTasks()), read(value.standbyTasks())),
                new Tasks(read(value.activeTasksPendingRevocation()), read(value.standbyTasksPendingRevocation())),
                since);
    }

    private static SortedSet<Task> read(List<TaskIds> listed) {
        return Task.read(listed, TaskIds::subtopologyId, TaskIds::partitions);
    }

    /** {@return the records that delete a member from the log} */
    List<CoordinatorRecord> memberTombstones(String memberId) {
        return List.of(progress(memberId, null), target(memberId, null), member(memberId, null));
    }

    /** Returns a record with this value, or a tombstone if the value is null. */
    private static <K extends WireMessage> CoordinatorRecord record(
            MessageType<K> type, K key, @Nullable WireMessage value) {
        return value == null ? CoordinatorRecord.tombstone(type, key) : CoordinatorRecord.of(type, key, VERSION, value);
    }
}
