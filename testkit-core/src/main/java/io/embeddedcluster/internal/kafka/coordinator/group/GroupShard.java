package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorShard;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.GroupMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.GroupMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitKey;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitValue;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The groups in one partition of {@code __consumer_offsets}, with their members and their committed offsets. */
public final class GroupShard implements CoordinatorShard {

    private final ShardContext context;
    private final GroupSettings settings;
    private final Supplier<MetadataImage> image;
    private final GroupOffsets committed = new GroupOffsets();
    private final GroupRegistry groups;
    private final OffsetStore offsets;
    private final List<GroupKind<?>> kinds;

    /**
     * Makes a shard without groups.
     *
     * @param kinds the kinds of groups beside classic groups and consumer groups
     */
    public GroupShard(
            ShardContext context, GroupSettings settings, Supplier<MetadataImage> image, GroupKind<?>... kinds) {
        this.kinds = List.of(kinds);
        this.context = context;
        this.settings = settings;
        this.image = image;
        this.groups = new GroupRegistry(context, settings, image, committed);
        this.offsets = new OffsetStore(context, settings, groups, committed);
    }

    @Override
    public void replay(CoordinatorRecord record) {
        if (record.kind() == GroupMetadataKey.API_KEY) {
            String groupId = record.keyAs(GroupMetadataKey.TYPE).group();
            GroupMetadataValue value = record.valueAs(GroupMetadataValue.TYPE);
            if (value != null) {
                groups.addClassic(groupId).restore(GroupRecords.read(value));
            } else if (groups.findClassic(groupId).isPresent()) {
                groups.replayTombstone(groupId);
            }
        } else if (ConsumerGroupState.isConsumerGroupRecord(record.kind())) {
            replayConsumerGroup(record);
        } else if (record.kind() == OffsetCommitKey.API_KEY) {
            OffsetCommitKey key = record.keyAs(OffsetCommitKey.TYPE);
            TopicPartition partition = new TopicPartition(key.topic(), key.partition());
            OffsetCommitValue value = record.valueAs(OffsetCommitValue.TYPE);
            if (value == null) {
                committed.delete(key.group(), partition);
            } else {
                groups.addIfAbsent(key.group());
                committed.commit(key.group(), partition, GroupRecords.read(value));
            }
        } else {
            replaySpecialGroup(record);
        }
    }

    private void replaySpecialGroup(CoordinatorRecord record) {
        for (GroupKind<?> kind : kinds) {
            Optional<String> groupId = kind.groupOf(record);
            if (groupId.isPresent()) {
                groups.replay(groupId.get(), kind, record);
                return;
            }
        }
        throw new IllegalArgumentException("record of kind " + record.kind() + " (expected: a group or an offset)");
    }

    private void replayConsumerGroup(CoordinatorRecord record) {
        String groupId = ConsumerGroupState.groupOf(record);
        boolean isTombstone = record.value() == null;
        if (!isTombstone && groups.findConsumer(groupId).isEmpty()) {
            groups.add(groups.newConsumer(groupId));
        }
        groups.findConsumer(groupId).ifPresent(group -> {
            group.replay(record);
            if (isTombstone && record.kind() == ConsumerGroupMetadataKey.API_KEY) {
                groups.replayTombstone(groupId);
            }
        });
    }

    @Override
    public void replayInTransaction(CoordinatorRecord record, long producerId) {
        if (!context.rules().rememberOffsetsOfOpenTransactions()) {
            return;
        }
        OffsetCommitKey key = record.keyAs(OffsetCommitKey.TYPE);
        OffsetCommitValue value = Objects.requireNonNull(record.valueAs(OffsetCommitValue.TYPE));
        groups.addIfAbsent(key.group());
        committed.commitInTransaction(
                producerId, key.group(), new TopicPartition(key.topic(), key.partition()), GroupRecords.read(value));
    }

    @Override
    public void transactionEnded(long producerId, boolean isCommitted) {
        committed.transactionEnded(producerId, context.rules().doOffsetsCount(isCommitted));
    }

    @Override
    public void begin() {
        groups.all().forEach(Group::begin);
        topicsDeleted(); // the former coordinator may have failed before it deleted these offsets
        context.schedule(settings.offsetCheckInterval(), this::expireOffsets);
    }

    private void expireOffsets() {
        offsets.deleteExpired();
        context.schedule(settings.offsetCheckInterval(), this::expireOffsets);
    }

    /** Deletes the committed offsets of topics that the metadata shows as deleted. */
    public void topicsDeleted() {
        offsets.deleteOffsetsOf(image.get().topicDeletions());
        groups.all().forEach(Group::topicsDeleted);
    }

    @Override
    public void end() {
        groups.all().forEach(group -> group.end(ErrorCode.NOT_COORDINATOR));
    }

    /** {@return the committed offsets of all groups in this shard} */
    public OffsetStore offsets() {
        return offsets;
    }

    /** {@return the group with this id, of any kind} */
    public Optional<Group> find(String groupId) {
        return groups.find(groupId);
    }

    /** {@return the group with this id, if it has this class} */
    public <G extends SpecialGroup> Optional<G> find(String groupId, Class<G> type) {
        return groups.find(groupId).filter(type::isInstance).map(type::cast);
    }

    /** {@return an empty group that does not belong to the shard yet} */
    public <G extends SpecialGroup> G newGroup(String groupId, GroupKind<G> kind) {
        return groups.newSpecial(groupId, kind);
    }

    /** Adds a group whose first records are in the log, in place of any group with this id. */
    public void add(SpecialGroup group) {
        groups.find(group.groupId()).ifPresent(former -> former.end(ErrorCode.UNKNOWN_MEMBER_ID));
        groups.add(group);
    }

    /** Adds a member to the next generation of its group. The answer comes when this generation begins. */
    public void join(String groupId, JoinRequest request, Consumer<JoinAnswer> answer) {
        String memberId = request.identity().memberId();
        Optional<Group> empty = groups.find(groupId)
                .filter(group -> !(group instanceof ClassicGroup) && group.keepsOffsets() && !group.hasMembers());
        if (!isSessionTimeoutAllowed(request)) {
            answer.accept(JoinAnswer.refused(ErrorCode.INVALID_SESSION_TIMEOUT, memberId));
        } else if (!memberId.isEmpty()
                && (empty.isPresent() || groups.find(groupId).isEmpty())) {
            answer.accept(JoinAnswer.refused(ErrorCode.UNKNOWN_MEMBER_ID, memberId));
        } else if (empty.isPresent()) {
            joinInsteadOf(empty.get(), request, answer);
        } else {
            groups.find(groupId).orElseGet(() -> groups.addClassic(groupId)).join(request, answer);
        }
    }

    private boolean isSessionTimeoutAllowed(JoinRequest request) {
        return request.sessionTimeout().compareTo(settings.minSessionTimeout()) >= 0
                && request.sessionTimeout().compareTo(settings.maxSessionTimeout()) <= 0;
    }

    /** Replaces an empty consumer group or streams group with a classic group, because its first new member uses the classic protocol. */
    private void joinInsteadOf(Group empty, JoinRequest request, Consumer<JoinAnswer> answer) {
        ErrorCode error = context.append(empty.tombstones());
        if (error == ErrorCode.NONE) {
            empty.end(ErrorCode.UNKNOWN_MEMBER_ID);
            groups.addClassic(empty.groupId()).join(request, answer);
        } else {
            answer.accept(JoinAnswer.refused(error, request.identity().memberId()));
        }
    }

    /** Gives a member its assignment as soon as the leader of its group has sent all assignments. */
    public void sync(String groupId, SyncRequest request, Consumer<SyncAnswer> answer) {
        groups.find(groupId)
                .ifPresentOrElse(
                        group -> group.sync(request, answer),
                        () -> answer.accept(SyncAnswer.refused(ErrorCode.UNKNOWN_MEMBER_ID)));
    }

    /** Renews the session of a classic member. Returns REBALANCE_IN_PROGRESS if the member must join again. */
    public ErrorCode heartbeat(String groupId, MemberIdentity identity, int generation) {
        return groups.find(groupId)
                .map(group -> group.heartbeat(identity, generation))
                .orElse(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    /** Handles the heartbeat of a member with the consumer protocol. The heartbeat of the first member creates the group. */
    public void heartbeat(String groupId, ConsumerHeartbeat received, Consumer<HeartbeatAnswer> answer) {
        ConsumerHeartbeat heartbeat =
                received.identity().memberId().isEmpty() ? received.withMemberId(context.newId()) : received;
        Group group = groups.find(groupId).orElse(null);
        if (group instanceof ConsumerGroup consumers) {
            consumers.heartbeat(heartbeat, answer);
            return;
        }
        ConsumerGroup next = groups.newConsumer(groupId);
        boolean begins = heartbeat.epoch() == ConsumerHeartbeat.JOIN
                && (group == null
                        || groups.findClassic(groupId)
                                .filter(this::mayUpgrade)
                                .filter(next::upgradeFrom)
                                .isPresent());
        if (!begins) {
            answer.accept(HeartbeatAnswer.refused(
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    group == null ? "there is no group " + groupId : "Group " + groupId + " is not a consumer group."));
            return;
        }
        next.heartbeat(heartbeat, answer);
        if (next.state().find(heartbeat.identity().memberId()).isPresent()) {
            groups.add(next);
            next.begin();
            if (group != null) {
                group.end(ErrorCode.REBALANCE_IN_PROGRESS);
            }
        }
    }

    private boolean mayUpgrade(ClassicGroup group) {
        return !group.hasMembers()
                || (settings.migration().allowsUpgrade() && group.members().size() <= settings.consumerMaxSize());
    }

    /** Removes members from their group. Returns the error of each. */
    public List<ErrorCode> leave(String groupId, List<LeavingMember> leaving) {
        return groups.find(groupId)
                .map(group -> group.leave(leaving))
                .orElseGet(() -> Collections.nCopies(leaving.size(), ErrorCode.UNKNOWN_MEMBER_ID));
    }

    /** Removes members as if their sessions had timed out, and returns whether the group had such a member. */
    public boolean expel(String groupId, Predicate<String> memberIds) {
        List<String> chosen = memberIds(groupId).filter(memberIds).toList();
        chosen.forEach(memberId -> groups.find(groupId).ifPresent(group -> group.expel(memberId)));
        return !chosen.isEmpty();
    }

    private Stream<String> memberIds(String groupId) {
        return describe(groupId).stream()
                .flatMap(group -> group.members().stream())
                .map(member -> member.identity().memberId());
    }

    /** Lets a {@link Visitor} join, and returns its name; empty unless the members of the group are plain consumers. */
    public Optional<String> addVisitor(String groupId) {
        return groups.find(groupId)
                .filter(group -> group.hasMembers() && !(group instanceof SpecialGroup))
                .flatMap(group -> group.subscribedTopics()
                        .flatMap(topics -> new Visitor(this, context, groupId, new TreeSet<>(topics))
                                .join(group, settings.minSessionTimeout())));
    }

    /** Lets a visitor leave. Returns the error of each member that had its name. */
    public List<ErrorCode> removeVisitor(String groupId, String name) {
        return leave(
                groupId,
                memberIds(groupId)
                        .filter(memberId -> memberId.startsWith(name))
                        .map(memberId -> new LeavingMember(new MemberIdentity(memberId, null), "the fault has ended"))
                        .toList());
    }

    /** {@return whether this member has a member epoch, and not a generation} */
    public boolean hasMemberWithEpoch(String groupId, String memberId) {
        return groups.find(groupId)
                .filter(group -> group.hasMemberWithEpoch(memberId))
                .isPresent();
    }

    /** {@return the descriptions of all groups of this shard, sorted by group id} */
    public List<GroupDescription> describeAll() {
        return groups.all().stream().map(Group::describe).toList();
    }

    /** {@return the description of a group, empty if it does not exist} */
    public Optional<GroupDescription> describe(String groupId) {
        return groups.find(groupId).map(Group::describe);
    }

    /** {@return the description of a consumer group, empty if there is no consumer group with this id} */
    public Optional<ConsumerGroupDescription> describeConsumers(String groupId) {
        return groups.findConsumer(groupId).map(ConsumerGroup::describeMembers);
    }

    /** Deletes a group without members, with its committed offsets. */
    public void delete(String groupId, Consumer<ErrorCode> answer) {
        ifEmpty(
                groupId,
                answer,
                group -> group.prepareDeletion(error -> {
                    if (error == ErrorCode.NONE) {
                        // A member may have joined in the meantime.
                        ifEmpty(groupId, answer, same -> offsets.deleteGroup(same, answer));
                    } else {
                        answer.accept(error);
                    }
                }));
    }

    private void ifEmpty(String groupId, Consumer<ErrorCode> refuse, Consumer<Group> action) {
        Group group = groups.find(groupId).orElse(null);
        if (group == null) {
            refuse.accept(ErrorCode.GROUP_ID_NOT_FOUND);
        } else if (group.hasMembers()) {
            refuse.accept(ErrorCode.NON_EMPTY_GROUP);
        } else {
            action.accept(group);
        }
    }
}
