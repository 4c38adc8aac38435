package io.embeddedcluster.internal.kafka.coordinator.streams;

import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.StickyAssignor;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMetadataValue.LastAssignmentConfig;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTargetAssignmentMetadataValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

// Reference kafka#streams-groups: The broker decides about standby replicas and session timeouts. So your application's
// `num.standby.replicas`, `session.timeout.ms` and `heartbeat.interval.ms` are ignored. Instead, set [group
// configs](kafka-catalogue.md#configs-of-groups) such as `streams.num.standby.replicas`, with
// `Admin.incrementalAlterConfigs`.
/**
 * A change of a {@link StreamsGroup} that is not written yet: its records, and the group as it will be.
 *
 * <p>A change of members, topics or configs raises the group epoch. The coordinator assigns the tasks for this epoch. Each member then
 * moves towards its target tasks, one step with each heartbeat.
 */
final class StreamsChange {
    private static final int NOT_VALIDATED = -1;

    private final StreamsRecords of;
    private final StreamsState state;
    private final CoordinatorRules rules;
    private final List<CoordinatorRecord> records;

    /**
     * Begins a change.
     *
     * @param first the records that delete the group whose place this group takes
     */
    StreamsChange(String groupId, StreamsState before, CoordinatorRules rules, List<CoordinatorRecord> first) {
        this.of = new StreamsRecords(groupId);
        this.state = before.copy();
        this.rules = rules;
        this.records = new ArrayList<>(first);
    }

    /** {@return the group as it will be after the change} */
    StreamsState state() {
        return state;
    }

    List<CoordinatorRecord> records() {
        return records;
    }

    private void write(CoordinatorRecord record) {
        state.replay(record);
        records.add(record);
    }

    /** Adds a member or changes its values, and returns whether the group needs a new assignment for this. */
    boolean update(StreamsHeartbeat heartbeat) {
        String memberId = heartbeat.memberId();
        if (heartbeat.joins()) {
            state.findStatic(heartbeat.body().instanceId()).ifPresent(former -> replace(former, memberId));
        }
        StreamsGroupMemberMetadataValue before = state.members().get(memberId);
        StreamsGroupMemberMetadataValue now = heartbeat.update(before);
        boolean hasChanged = !now.equals(before);
        if (hasChanged) {
            write(of.member(memberId, now));
        }
        if (!state.hasTopology()) {
            write(of.topology(
                    Topology.stored(Objects.requireNonNull(heartbeat.body().topology()))));
        }
        // A static member that restarts on another host must not cause a rebalance.
        return (before == null || heartbeat.body().instanceId() == null)
                ? hasChanged
                : !placement(before).equals(placement(now));
    }

    private static List<@Nullable Object> placement(StreamsGroupMemberMetadataValue member) {
        return Arrays.asList(member.topologyEpoch(), member.rackId(), member.clientTags(), member.processId());
    }

    /** A static member has come back, and gets the tasks that were kept for it. */
    private void replace(String former, String memberId) {
        List<CoordinatorRecord> moved = List.of(
                of.member(memberId, state.member(former)),
                of.target(memberId, state.target(former)),
                of.progress(memberId, state.progress(former).back()));
        of.memberTombstones(former).forEach(this::write);
        moved.forEach(this::write);
    }

    /** Raises the group epoch if the members, the topics or the configs have changed. */
    void raiseEpoch(boolean haveMembersChanged, Layout layout, GroupConfig config) {
        List<LastAssignmentConfig> configs = new ArrayList<>();
        configs.add(new LastAssignmentConfig()
                .key("num.standby.replicas")
                .value(Integer.toString(standbyReplicas(config))));
        String tags = String.join(",", config.listValue("streams.rack.aware.assignment.tags"));
        if (!tags.isEmpty()) {
            configs.add(
                    new LastAssignmentConfig().key("rack.aware.assignment.tags").value(tags));
        }
        StreamsGroupMetadataValue now = new StreamsGroupMetadataValue()
                .epoch(state.epoch())
                .metadataHash(layout.hash())
                .validatedTopologyEpoch(layout.isReady() ? state.topology().epoch() : NOT_VALIDATED)
                .lastAssignmentConfigs(configs);
        if (haveMembersChanged || !now.equals(state.metadata())) {
            write(of.metadata(now.epoch(state.epoch() + 1)));
        }
    }

    private static int standbyReplicas(GroupConfig config) {
        return config.intValue("streams.num.standby.replicas");
    }

    /** Assigns the tasks for the group epoch. If the topology cannot run now, no member gets tasks. */
    void assign(Layout layout, GroupConfig config, TaskOffsets offsets, long nowMillis) {
        List<StickyAssignor.Member> members = state.members().keySet().stream()
                .map(id -> new StickyAssignor.Member(
                        id, state.member(id).processId(), state.target(id), offsets.reached(id)))
                .toList();
        StickyAssignor.assign(members, layout.tasks(), standbyReplicas(config), rules)
                .forEach((memberId, target) -> {
                    if (!target.equals(state.target(memberId))) {
                        write(of.target(memberId, target));
                    }
                });
        assigned(nowMillis);
    }

    private void assigned(long nowMillis) {
        write(of.assignment(new StreamsGroupTargetAssignmentMetadataValue()
                .assignmentEpoch(state.epoch())
                .assignmentTimestamp(nowMillis)));
    }

    /**
     * Takes the next step of a member towards its target tasks.
     *
     * @param owned the tasks that the member says it runs; null if it does not say
     */
    void reconcile(String memberId, @Nullable Tasks owned, KafkaRelease release) {
        TaskProgress before = state.progress(memberId);
        if (before.hasReached(state.targetEpoch())) {
            return;
        }
        String processId = state.member(memberId).processId();
        Set<Task> active = state.held(member -> true).active();
        TaskProgress.Held held = new TaskProgress.Held(
                task -> rules.isFree(active.contains(task)),
                state.held(member -> member.processId().equals(processId)),
                release.changesTaskRolesInPlace());
        TaskProgress now = before.afterHeartbeat(state.targetEpoch(), state.target(memberId), held, owned, rules);
        if (!now.equals(before)) {
            write(of.progress(memberId, now));
        }
    }

    /** A static member leaves, but will come back. The group keeps its tasks. */
    void leaveForAWhile(String memberId) {
        write(of.progress(memberId, state.progress(memberId).leftTemporarily()));
    }

    /** Removes a member. The next assignment gives its tasks to the others. An empty group needs no assignment. */
    void remove(String memberId) {
        of.memberTombstones(memberId).forEach(this::write);
        StreamsGroupMetadataValue before = state.metadata();
        write(of.metadata(new StreamsGroupMetadataValue()
                .epoch(before.epoch() + (rules.raisesEpochAfterLeave() ? 1 : 0))
                .metadataHash(before.metadataHash())
                .validatedTopologyEpoch(before.validatedTopologyEpoch())
                .lastAssignmentConfigs(before.lastAssignmentConfigs())));
        if (state.members().isEmpty()) {
            assigned(0);
        }
    }
}
