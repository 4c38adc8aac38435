package io.embeddedcluster.internal.kafka.coordinator.streams;

import static java.util.Objects.requireNonNullElseGet;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupCurrentMemberAssignmentValue;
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
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The state of a {@link StreamsGroup} as the log contains it. Only {@link #replay} changes it, so a later coordinator gets the same state. */
public final class StreamsState {
    /** The epoch of a new group and of its empty assignment. So the first member gets epoch 2, as observed in Kafka 4.4. */
    private static final int FIRST_EPOCH = 1;

    private final TreeMap<String, StreamsGroupMemberMetadataValue> members = new TreeMap<>();
    private final TreeMap<String, Tasks> targets = new TreeMap<>();
    private final TreeMap<String, TaskProgress> progress = new TreeMap<>();
    private StreamsGroupMetadataValue metadata = new StreamsGroupMetadataValue().epoch(FIRST_EPOCH);
    private StreamsGroupTargetAssignmentMetadataValue assignment =
            new StreamsGroupTargetAssignmentMetadataValue().assignmentEpoch(FIRST_EPOCH);
    private @Nullable Topology topology;

    StreamsState() {}

    StreamsState copy() {
        StreamsState copy = new StreamsState();
        copy.members.putAll(members);
        copy.targets.putAll(targets);
        copy.progress.putAll(progress);
        copy.metadata = metadata;
        copy.assignment = assignment;
        copy.topology = topology;
        return copy;
    }

    /** Applies a record. The tombstones of values of the whole group come only when the group is deleted, so they change nothing. */
    void replay(CoordinatorRecord record) {
        switch (record.kind()) {
            case StreamsGroupMetadataKey.API_KEY ->
                value(record, StreamsGroupMetadataValue.TYPE).ifPresent(value -> metadata = value);
            case StreamsGroupTargetAssignmentMetadataKey.API_KEY ->
                value(record, StreamsGroupTargetAssignmentMetadataValue.TYPE).ifPresent(value -> assignment = value);
            case StreamsGroupTopologyKey.API_KEY ->
                value(record, StreamsGroupTopologyValue.TYPE).ifPresent(value -> topology = Topology.of(value));
            case StreamsGroupMemberMetadataKey.API_KEY ->
                put(members, record, value(record, StreamsGroupMemberMetadataValue.TYPE));
            case StreamsGroupTargetAssignmentMemberKey.API_KEY ->
                put(
                        targets,
                        record,
                        value(record, StreamsGroupTargetAssignmentMemberValue.TYPE)
                                .map(StreamsRecords::read));
            default ->
                put(
                        progress,
                        record,
                        value(record, StreamsGroupCurrentMemberAssignmentValue.TYPE)
                                .map(StreamsRecords::read));
        }
    }

    private static <V extends WireMessage> Optional<V> value(CoordinatorRecord record, MessageType<V> type) {
        return Optional.ofNullable(record.valueAs(type));
    }

    private static <V> void put(Map<String, V> byMember, CoordinatorRecord record, Optional<V> value) {
        String memberId = StreamsRecords.memberOf(record).memberId();
        value.ifPresentOrElse(present -> byMember.put(memberId, present), () -> byMember.remove(memberId));
    }

    /** {@return the group epoch, which rises when members, topics or configs change} */
    public int epoch() {
        return metadata.epoch();
    }

    /** {@return the group epoch of the last assignment} */
    public int targetEpoch() {
        return assignment.assignmentEpoch();
    }

    /** {@return when tasks were last assigned, in milliseconds since 1970; 0 if never, or if the group was empty} */
    long assignmentMillis() {
        return assignment.assignmentTimestamp();
    }

    /** {@return the group epoch, with the topics and configs that it stands for} */
    StreamsGroupMetadataValue metadata() {
        return metadata;
    }

    boolean hasTopology() {
        return topology != null;
    }

    /** {@return the topology of the first member; an empty topology before the first member has joined} */
    public Topology topology() {
        return requireNonNullElseGet(topology, () -> new Topology(0, new TreeMap<>()));
    }

    /** {@return the values from the heartbeats of each member, by member id} */
    public SortedMap<String, StreamsGroupMemberMetadataValue> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    /** {@return the values of an existing member} */
    StreamsGroupMemberMetadataValue member(String memberId) {
        return Objects.requireNonNull(members.get(memberId));
    }

    /** {@return the member id of the static member with this instance id} */
    Optional<String> findStatic(@Nullable String instanceId) {
        return members.keySet().stream()
                .filter(memberId ->
                        instanceId != null && instanceId.equals(member(memberId).instanceId()))
                .findFirst();
    }

    /** {@return the target tasks of a member, which it reaches step by step} */
    public Tasks target(String memberId) {
        return targets.getOrDefault(memberId, Tasks.NONE);
    }

    /** {@return how far a member has come} */
    public TaskProgress progress(String memberId) {
        return progress.getOrDefault(memberId, TaskProgress.JOINING);
    }

    /** Returns the tasks that the chosen members have, or have not revoked yet. */
    Tasks held(Predicate<StreamsGroupMemberMetadataValue> chosen) {
        return members.keySet().stream()
                .filter(memberId -> chosen.test(member(memberId)))
                .map(memberId ->
                        progress(memberId).assigned().plus(progress(memberId).revoking()))
                .reduce(Tasks.NONE, Tasks::plus);
    }

    /** {@return Kafka's name of the group's state} */
    public String kafkaName() {
        if (members.isEmpty()) {
            return "Empty";
        } else if (metadata.validatedTopologyEpoch() != topology().epoch()) {
            return "NotReady";
        } else if (epoch() > targetEpoch()) {
            return "Assigning";
        }
        return members.keySet().stream().allMatch(memberId -> progress(memberId).hasReached(targetEpoch()))
                ? "Stable"
                : "Reconciling";
    }
}
