package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A group with the consumer protocol. The coordinator assigns partitions to the members. Each member moves towards its assignment with its
 * heartbeats, and does not wait for all other members.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-848%3A+The+Next+Generation+of+the+Consumer+Rebalance+Protocol KIP-848
 */
final class ConsumerGroup implements Group {

    private static final Duration EXPULSION_RETRY_PAUSE = Duration.ofMillis(500);

    private final String groupId;
    private final ShardContext context;
    private final GroupJournal journal;
    private final GroupSettings settings;
    private final Supplier<MetadataImage> image;
    private final Consumer<StoredGeneration> successor;
    private final MemberTimers timers;
    private final ClassicMembers classicMembers;
    private final AssignmentBatching batching;
    private final VisibleTopics visible = new VisibleTopics();
    private ConsumerGroupState state = new ConsumerGroupState();
    /** The records that the next change must write first, because this group has replaced a classic group. */
    private List<CoordinatorRecord> unwritten = List.of();

    /**
     * Makes a group without members.
     *
     * @param successor gets the members as a classic generation when all of them use the classic protocol
     */
    ConsumerGroup(
            String groupId,
            ShardContext context,
            GroupJournal journal,
            GroupSettings settings,
            Supplier<MetadataImage> image,
            Consumer<StoredGeneration> successor) {
        this.groupId = groupId;
        this.context = context;
        this.journal = journal;
        this.settings = settings;
        this.image = image;
        this.successor = successor;
        timers = new MemberTimers(context, this::expel);
        batching = new AssignmentBatching(context, settings.assignmentInterval());
        classicMembers = new ClassicMembers(this, context, settings, image, timers);
    }

    /** {@return the broker's settings with the configs of this group} */
    private GroupSettings settings() {
        return settings.with(image.get().configs().group(groupId));
    }

    ConsumerGroupState state() {
        return state;
    }

    void replay(CoordinatorRecord record) {
        state.replay(record);
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public boolean hasMembers() {
        return !state.members().isEmpty();
    }

    @Override
    public OptionalLong retentionStart(CommittedOffset offset) {
        return OptionalLong.of(offset.commitMillis());
    }

    @Override
    public Optional<Set<String>> subscribedTopics() {
        Set<String> topics = new TreeSet<>();
        for (Uuid topicId : SubscribedTopics.of(state.members(), image.get(), visible)
                .partitionCounts()
                .keySet()) {
            image.get().topic(topicId).ifPresent(topic -> topics.add(topic.name()));
        }
        return Optional.of(topics);
    }

    /**
     * Replaces a classic group. Its members stay, and continue with the classic protocol. The log gets the change with the first heartbeat.
     * Returns false if the members are not consumers: then the group cannot be replaced.
     */
    boolean upgradeFrom(ClassicGroup former) {
        List<CoordinatorRecord> records = new ArrayList<>(former.tombstones());
        if (former.hasMembers()) {
            Optional<List<CoordinatorRecord>> members = Migration.toConsumers(former, image.get());
            if (members.isEmpty()) {
                return false;
            }
            members.get().forEach(this::replay);
            records.addAll(members.get());
        }
        unwritten = records;
        return true;
    }

    /** Handles the heartbeat of a member with the consumer protocol. */
    void heartbeat(ConsumerHeartbeat heartbeat, Consumer<HeartbeatAnswer> answer) {
        Optional<ApiError> refusal = fencing().check(heartbeat);
        if (refusal.isPresent()) {
            answer.accept(
                    HeartbeatAnswer.refused(refusal.get().error(), refusal.get().message()));
            return;
        }
        if (heartbeat.epoch() < ConsumerHeartbeat.JOIN) {
            leave(heartbeat, answer);
            return;
        }
        String memberId = heartbeat.identity().memberId();
        visible.keepMembersOf(state);
        visible.learn(heartbeat);
        Reconciliation before = state.progress(memberId);
        if (state.find(memberId).isPresent()) {
            // Even a refused change shows that the member lives.
            timers.renewSession(memberId, settings().consumerSessionTimeout());
        }
        advance(
                state.find(memberId)
                        .or(() -> state.findStatic(heartbeat.identity().instanceId())
                                .map(member -> member.withIdentity(heartbeat.identity())))
                        .orElseGet(() -> ConsumerMember.unknown(heartbeat.identity()))
                        .updatedBy(heartbeat),
                heartbeat.owned(),
                heartbeat.epoch() == ConsumerHeartbeat.JOIN,
                reached -> {
                    timers.renewSession(memberId, settings().consumerSessionTimeout());
                    if (!reached.equals(before)) {
                        timers.stopRebalanceTimeout(memberId);
                    }
                    limitRevocation(memberId, reached);
                },
                reached -> answer.accept(new HeartbeatAnswer(
                        ErrorCode.NONE,
                        null,
                        memberId,
                        reached.epoch(),
                        settings().consumerHeartbeatInterval(),
                        heartbeat.isFull() || !reached.assigned().equals(before.assigned())
                                ? reached.assigned()
                                : null)),
                error -> answer.accept(HeartbeatAnswer.refused(error, null)));
    }

    /**
     * Updates a member, and takes the next step of its reconciliation.
     *
     * @param owned the partitions that the member says it reads; null if it does not say
     * @param isNew whether the member has no partitions yet; then it may have to wait for other members that join
     * @param whenAppended gets the new state of the reconciliation when it is in the log
     * @param answer gets this state when it is committed
     * @param refuse gets the error if the update was refused or not committed
     */
    void advance(
            ConsumerMember member,
            @Nullable Assignment owned,
            boolean isNew,
            Consumer<Reconciliation> whenAppended,
            Consumer<Reconciliation> answer,
            Consumer<ErrorCode> refuse) {
        ConsumerGroupChange change = change();
        change.update(member);
        countMembers(change);
        if (change.state().isAssignmentPending() && batching.isDue(state.assignmentMillis())) {
            change.assign(context.wallMillis());
        }
        boolean mustWait = isNew && change.state().isAssignmentPending() && batching.delaysNewMembers();
        Reconciliation reached = change.reconcile(member.memberId(), owned);
        write(change, () -> whenAppended.accept(reached), error -> {
            if (error != ErrorCode.NONE) {
                refuse.accept(error);
            } else if (mustWait) {
                batching.whenDue(end -> {
                    ConsumerMember same = state.find(member.memberId()).orElse(null);
                    if (end == ErrorCode.NONE && same != null) {
                        advance(same, owned, isNew, whenAppended, answer, refuse);
                    } else {
                        refuse.accept(end == ErrorCode.NONE ? ErrorCode.UNKNOWN_MEMBER_ID : end);
                    }
                });
            } else {
                answer.accept(reached);
            }
        });
    }

    private void countMembers(ConsumerGroupChange change) {
        if (change.state().members().size() != state.members().size()) {
            batching.onChange();
        }
    }

    private ConsumerGroupChange change() {
        return new ConsumerGroupChange(groupId, state, image.get(), visible, context.rules());
    }

    /** Appends a change to the log and applies it to the group. If the append is refused, the group stays as it is. */
    private void write(ConsumerGroupChange change, Runnable whenAppended, Consumer<ErrorCode> answer) {
        List<CoordinatorRecord> records = new ArrayList<>(unwritten);
        records.addAll(change.records());
        Runnable apply = () -> {
            apply(change);
            whenAppended.run();
        };
        if (context.write(records, apply, answer)) {
            downgradeIfClassic();
        }
    }

    private void apply(ConsumerGroupChange change) {
        unwritten = List.of();
        if (change.state().epoch() != state.epoch()) {
            journal.rebalanced(
                    "epoch=" + change.state().epoch(),
                    change.state().members().stream()
                            .map(ConsumerMember::clientId)
                            .toList());
        }
        state = change.state();
    }

    /** If all members use the classic protocol, replaces this group with a classic group, whose leader assigns again. */
    private void downgradeIfClassic() {
        boolean canBe =
                settings.migration().allowsDowngrade() && state.members().size() <= settings.maxSize();
        if (!state.isClassic() || !canBe) {
            return;
        }
        StoredGeneration generation = Migration.toClassic(state, image.get(), context.wallMillis());
        List<CoordinatorRecord> records = new ArrayList<>(tombstones());
        records.add(GroupRecords.generation(groupId, generation, ClassicMember::assignment));
        if (context.append(records) == ErrorCode.NONE) {
            end(ErrorCode.REBALANCE_IN_PROGRESS);
            successor.accept(generation);
        }
    }

    private void leave(ConsumerHeartbeat heartbeat, Consumer<HeartbeatAnswer> answer) {
        ConsumerMember member = state.find(heartbeat.identity().memberId()).orElseThrow();
        Consumer<ErrorCode> left = error -> answer.accept(
                error == ErrorCode.NONE
                        ? new HeartbeatAnswer(error, null, member.memberId(), heartbeat.epoch(), Duration.ZERO, null)
                        : HeartbeatAnswer.refused(error, null));
        if (heartbeat.epoch() == ConsumerHeartbeat.LEAVE_STATIC) {
            ConsumerGroupChange change = change();
            change.leaveForAWhile(member);
            write(change, () -> timers.stopRebalanceTimeout(member.memberId()), left);
        } else {
            journalLeave(member, ""); // a heartbeat cannot contain a reason
            remove(List.of(member), left);
        }
    }

    void journalLeave(ConsumerMember member, String reason) {
        journal.left(member.clientId(), reason);
    }

    /** Removes members. The next assignment gives their partitions to the others. */
    void remove(List<ConsumerMember> gone, Consumer<ErrorCode> answer) {
        ConsumerGroupChange change = change();
        gone.forEach(change::remove);
        change.completeAssignmentIfEmpty();
        countMembers(change);
        write(change, () -> gone.forEach(member -> timers.stop(member.memberId())), answer);
    }

    /** Other members wait for partitions that this member must revoke. So the member has only its rebalance timeout to do that. */
    private void limitRevocation(String memberId, Reconciliation reached) {
        if (reached.state() == Reconciliation.State.UNREVOKED && reached.epoch() != ConsumerHeartbeat.LEAVE_STATIC) {
            timers.startRebalanceTimeout(
                    memberId, state.find(memberId).orElseThrow().rebalanceTimeout());
        } else {
            timers.stopRebalanceTimeout(memberId);
        }
    }

    /** A member was silent for too long, or did not revoke its partitions in time. */
    @Override
    public void expel(String memberId) {
        timers.stop(memberId);
        state.find(memberId).filter(member -> context.rules().mustExpel(false)).ifPresent(member -> {
            journal.expelled(member.clientId(), "no heartbeat in time, or partitions not revoked in time");
            remove(List.of(member), error -> {
                if (state.find(memberId).isPresent()) {
                    timers.renewSession(memberId, EXPULSION_RETRY_PAUSE); // the removal could not be written
                }
            });
        });
    }

    @Override
    public void join(JoinRequest request, Consumer<JoinAnswer> answer) {
        classicMembers.join(request, answer);
    }

    @Override
    public void sync(SyncRequest request, Consumer<SyncAnswer> answer) {
        classicMembers.sync(request, answer);
    }

    @Override
    public ErrorCode heartbeat(MemberIdentity identity, int generation) {
        return classicMembers.heartbeat(identity, generation);
    }

    @Override
    public List<ErrorCode> leave(List<LeavingMember> leaving) {
        return classicMembers.leave(leaving);
    }

    @Override
    public ErrorCode checkCommit(
            MemberIdentity identity, int epoch, Set<TopicPartition> partitions, boolean inTransaction) {
        ErrorCode error = epoch < 0 && !hasMembers()
                ? ErrorCode.NONE
                : fencing().checkCommit(identity.memberId(), epoch, partitions);
        boolean isMember = error != ErrorCode.UNKNOWN_MEMBER_ID;
        return context.rules().mayCommit(isMember, error == ErrorCode.NONE) ? ErrorCode.NONE : error;
    }

    @Override
    public ErrorCode checkFetch(@Nullable String memberId, int epoch) {
        return memberId == null && epoch < 0 ? ErrorCode.NONE : fencing().checkEpoch(String.valueOf(memberId), epoch);
    }

    @Override
    public boolean hasMemberWithEpoch(String memberId) {
        return state.find(memberId).filter(member -> !member.isClassic()).isPresent();
    }

    private MemberFencing fencing() {
        return new MemberFencing(groupId, state, settings.consumerMaxSize(), image.get());
    }

    @Override
    public GroupDescription describe() {
        return GroupDescription.of(groupId, state, image.get());
    }

    ConsumerGroupDescription describeMembers() {
        return ConsumerGroupDescription.of(groupId, state);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        List<CoordinatorRecord> records = new ArrayList<>();
        state.members().forEach(member -> records.addAll(ConsumerRecords.memberTombstones(groupId, member.memberId())));
        records.add(ConsumerRecords.targetEpochTombstone(groupId));
        records.add(ConsumerRecords.epochTombstone(groupId));
        return records;
    }

    @Override
    public void begin() {
        state.members().forEach(member -> {
            timers.renewSession(
                    member.memberId(),
                    member.isClassic()
                            ? member.classicMetadata().sessionTimeout()
                            : settings().consumerSessionTimeout());
            limitRevocation(member.memberId(), state.progress(member.memberId()));
        });
    }

    @Override
    public void end(ErrorCode reason) {
        timers.end();
        batching.end(reason);
    }
}
