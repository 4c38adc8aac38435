package io.embeddedcluster.internal.kafka.coordinator.streams;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.coordinator.group.CommittedOffset;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupDescription;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupJournal;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupType;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberTimers;
import io.embeddedcluster.internal.kafka.coordinator.group.SpecialGroup;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupMemberMetadataValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A group of the threads of a Kafka Streams application. The coordinator derives the tasks from the application's topology and assigns
 * them. Each member moves towards its tasks with its heartbeats, and does not wait for all other members.
 *
 * <p>Not modelled, because Kafka 4.4 lacks them too: changes of the topology, source topics by pattern, and warm-up tasks.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1071%3A+Streams+Rebalance+Protocol KIP-1071
 */
public final class StreamsGroup implements SpecialGroup {
    private static final Duration EXPULSION_RETRY_PAUSE = Duration.ofMillis(500);

    private final String groupId;
    private final ShardContext context;
    private final GroupJournal journal;
    private final StreamsGroups broker;
    private final MemberTimers timers;
    private StreamsResponses responses;
    private final TaskOffsets offsets = new TaskOffsets();
    private StreamsState state = new StreamsState();
    private Timers.@Nullable Timer initialDelay;
    private @Nullable Layout layout;

    StreamsGroup(String groupId, ShardContext context, GroupJournal journal, StreamsGroups broker) {
        this.groupId = groupId;
        this.context = context;
        this.journal = journal;
        this.broker = broker;
        timers = new MemberTimers(context, this::expel);
        responses = new StreamsResponses(context.rules(), broker.image());
    }

    /** {@return the members, their tasks and the topology} */
    public StreamsState state() {
        return state;
    }

    /** {@return the offsets that the members have reported} */
    public TaskOffsets offsets() {
        return offsets;
    }

    /** {@return the layout at the last heartbeat that this coordinator has got} */
    public Optional<Layout> layout() {
        return Optional.ofNullable(layout);
    }

    private GroupConfig config() {
        return new GroupConfig(broker.image().get().configs().group(groupId), broker.config());
    }

    /**
     * Handles the heartbeat of a member.
     *
     * @param first the records that delete the group whose place this group takes
     */
    void heartbeat(StreamsHeartbeat heartbeat, List<CoordinatorRecord> first) {
        Optional<ApiError> refusal = fencing().check(heartbeat, broker.config().intValue("group.streams.max.size"));
        if (refusal.isPresent()) {
            heartbeat.refuse(refusal.get());
        } else if (heartbeat.leaves()) {
            leave(heartbeat);
        } else {
            advance(heartbeat, first);
        }
    }

    /** The steps of a heartbeat stay in one method, because their order is Kafka's rule. */
    private void advance(StreamsHeartbeat heartbeat, List<CoordinatorRecord> first) {
        StreamsChange change = new StreamsChange(groupId, state, context.rules(), first);
        boolean isNewGroup = !state.hasTopology();
        String memberId = heartbeat.memberId();
        GroupConfig config = config();
        boolean haveMembersChanged = change.update(heartbeat);
        Topology topology = change.state().topology();

        Layout present =
                layout != null && layout.hash() == topology.hash(broker.image().get())
                        ? layout
                        : Layout.of(topology, broker.image().get());
        layout = present;
        Optional<ApiError> refusal = StreamsFencing.check(heartbeat, present);
        if (refusal.isPresent()) {
            heartbeat.refuse(refusal.get());
            return;
        }
        offsets.learn(heartbeat);
        responses.noteShutdown(heartbeat);
        change.raiseEpoch(haveMembersChanged, present, config);
        Duration firstDelay = hasMembers() ? Duration.ZERO : config.millis("streams.initial.rebalance.delay.ms");
        String delay = initialDelay != null || !firstDelay.isZero()
                ? "initial rebalance delay"
                : assignIfDue(change, present, config);
        change.reconcile(memberId, heartbeat.owned(), broker.config().release());
        StreamsGroupHeartbeatResponse response = responses
                .respond(heartbeat, state, change.state(), config)
                .status(responses.statuses(change.state().member(memberId), topology, delay, present, config));
        if (isNewGroup && first.isEmpty()) {
            response.endpointInformationEpoch(0);
        }
        if (StreamsResponses.fails(response, present)) {
            heartbeat.refuse(new ApiError(ErrorCode.UNKNOWN_SERVER_ERROR, null));
            return;
        }
        if (write(change, answer(heartbeat, response, present))) {
            if (isNewGroup) {
                forgetFirstHeartbeat();
            }
            if (initialDelay == null && !firstDelay.isZero()) {
                initialDelay = context.schedule(firstDelay, this::endInitialDelay);
            }
        }
        if (state.members().containsKey(memberId)) {
            renewSession(memberId); // even a refused change shows that the member lives
        }
    }

    /** Observed: of the first heartbeat of a group, broker 4.4 keeps only what it writes into the log. */
    private void forgetFirstHeartbeat() {
        layout = null;
        offsets.keep(Set.of());
        responses = new StreamsResponses(context.rules(), broker.image());
    }

    /** Assigns the tasks if the group needs this. Returns the name of the config that delays the assignment, or null. */
    private @Nullable String assignIfDue(StreamsChange change, Layout present, GroupConfig config) {
        if (change.state().epoch() > state.targetEpoch()) {
            // The time is negative if the coordinator before this one had a clock that is ahead.
            long passedMillis = context.wallMillis() - state.assignmentMillis();
            if (passedMillis >= 0 && passedMillis < config.intValue("streams.assignment.interval.ms")) {
                return "assignment interval";
            }
            change.assign(present, config, offsets, context.wallMillis());
        }
        return null;
    }

    private void endInitialDelay() {
        initialDelay = null;
        if (hasMembers() && layout != null) {
            StreamsChange change = change();
            assignIfDue(change, layout, config());
            write(change, error -> {}); // if this fails, the next heartbeat assigns the tasks
        }
    }

    private void leave(StreamsHeartbeat heartbeat) {
        String memberId = heartbeat.memberId();
        int epoch = heartbeat.body().memberEpoch();
        responses.noteShutdown(heartbeat);
        StreamsChange change = change();
        if (epoch == TaskProgress.LEAVE_STATIC) {
            change.leaveForAWhile(memberId);
        } else {
            journal.left(state.member(memberId).clientId(), ""); // a heartbeat cannot contain a reason
            change.remove(memberId);
        }
        write(
                change,
                answer(
                        heartbeat,
                        new StreamsGroupHeartbeatResponse().memberId(memberId).memberEpoch(epoch),
                        null));
    }

    private static Consumer<ErrorCode> answer(
            StreamsHeartbeat heartbeat, StreamsGroupHeartbeatResponse response, @Nullable Layout present) {
        return error -> {
            if (error == ErrorCode.NONE) {
                heartbeat.answer().accept(response, present);
            } else {
                heartbeat.refuse(new ApiError(error, null));
            }
        };
    }

    /** A member was silent for too long, or did not revoke its tasks in time. */
    @Override
    public void expel(String memberId) {
        timers.stop(memberId);
        if (hasMemberWithEpoch(memberId) && context.rules().mustExpel(false)) {
            journal.expelled(state.member(memberId).clientId(), "no heartbeat in time, or tasks not revoked in time");
            StreamsChange change = change();
            change.remove(memberId);
            if (!write(change, error -> {})) {
                timers.renewSession(memberId, EXPULSION_RETRY_PAUSE);
            }
        }
    }

    private StreamsChange change() {
        return new StreamsChange(groupId, state, context.rules(), List.of());
    }

    /** Appends a change to the log and applies it to the group. Returns false if the append is refused: then the group stays as it is. */
    private boolean write(StreamsChange change, Consumer<ErrorCode> answer) {
        return context.write(change.records(), () -> apply(change.state()), answer);
    }

    private void apply(StreamsState now) {
        StreamsState before = state;
        state = now;
        Set<String> memberIds = now.members().keySet();
        if (now.epoch() != before.epoch()) {
            journal.rebalanced(
                    "epoch=" + now.epoch(),
                    now.members().values().stream()
                            .map(StreamsGroupMemberMetadataValue::clientId)
                            .toList());
        }
        if (!before.members().isEmpty()
                && Collections.disjoint(memberIds, before.members().keySet())) {
            responses.forgetShutdown();
        }
        offsets.keep(memberIds);
        before.members().keySet().stream()
                .filter(memberId -> !memberIds.contains(memberId))
                .forEach(timers::stop);
        memberIds.stream()
                .filter(memberId -> !now.progress(memberId).equals(before.progress(memberId)))
                .forEach(this::limitRevocation);
    }

    private void renewSession(String memberId) {
        timers.renewSession(memberId, config().millis("streams.session.timeout.ms"));
    }

    /** Other members wait for tasks that this member must revoke. So the member has only its rebalance timeout to do that. */
    private void limitRevocation(String memberId) {
        timers.stopRebalanceTimeout(memberId);
        if (!state.progress(memberId).revoking().isEmpty()) {
            timers.startRebalanceTimeout(
                    memberId,
                    Duration.ofMillis(Math.max(0, state.member(memberId).rebalanceTimeoutMs())));
        }
    }

    private StreamsFencing fencing() {
        return new StreamsFencing(groupId, state);
    }

    @Override
    public ErrorCode checkCommit(
            MemberIdentity identity, int epoch, Set<TopicPartition> partitions, boolean inTransaction) {
        ErrorCode error = epoch < 0 && !hasMembers()
                ? ErrorCode.NONE
                : fencing().checkCommit(identity.memberId(), epoch, partitions);
        return context.rules().mayCommit(error != ErrorCode.UNKNOWN_MEMBER_ID, error == ErrorCode.NONE)
                ? ErrorCode.NONE
                : error;
    }

    @Override
    public ErrorCode checkFetch(@Nullable String memberId, int epoch) {
        return memberId == null && epoch < 0
                ? ErrorCode.NONE
                : fencing().checkEpoch(Objects.requireNonNullElse(memberId, ""), epoch);
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public GroupType type() {
        return GroupType.STREAMS;
    }

    @Override
    public boolean hasMembers() {
        return !state.members().isEmpty();
    }

    @Override
    public boolean hasMemberWithEpoch(String memberId) {
        return state.members().containsKey(memberId);
    }

    @Override
    public OptionalLong retentionStart(CommittedOffset offset) {
        return OptionalLong.of(offset.commitMillis());
    }

    @Override
    public Optional<Set<String>> subscribedTopics() {
        return Optional.of(hasMembers() ? state.topology().readers().keySet() : Set.of());
    }

    @Override
    public GroupDescription describe() {
        List<GroupDescription.MemberDescription> members = new ArrayList<>();
        state.members()
                .forEach((memberId, member) -> members.add(new GroupDescription.MemberDescription(
                        new MemberIdentity(memberId, member.instanceId()),
                        member.clientId(),
                        member.clientHost(),
                        new byte[0],
                        new byte[0],
                        partitionsOf(memberId))));
        return new GroupDescription(groupId, type(), state.kafkaName(), state.epoch(), type().kafkaName(), "", members);
    }

    private List<TopicPartition> partitionsOf(String memberId) {
        SortedSet<Task> active = state.progress(memberId).assigned().active();
        return state.topology().partitions(active, broker.image().get(), Map::entry).stream()
                .flatMap(topic ->
                        topic.getValue().stream().map(partition -> new TopicPartition(topic.getKey(), partition)))
                .sorted()
                .toList();
    }

    @Override
    public void replay(CoordinatorRecord record) {
        state.replay(record);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        StreamsRecords of = new StreamsRecords(groupId);
        return List.of(of.assignment(null), of.metadata(null), of.topology(null)); // only an empty group is deleted
    }

    @Override
    public void begin() {
        if (context.rules().startsSessionsAfterLoad()) {
            state.members().keySet().forEach(this::renewSession);
        }
        state.members().keySet().forEach(this::limitRevocation);
    }

    @Override
    public void end(ErrorCode reason) {
        timers.end();
        if (initialDelay != null) {
            initialDelay.cancel();
        }
    }
}
