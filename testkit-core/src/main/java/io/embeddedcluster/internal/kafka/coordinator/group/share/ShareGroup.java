package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.coordinator.group.CommittedOffset;
import io.embeddedcluster.internal.kafka.coordinator.group.ConsumerHeartbeat;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupDescription;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupJournal;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupType;
import io.embeddedcluster.internal.kafka.coordinator.group.HeartbeatAnswer;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberTimers;
import io.embeddedcluster.internal.kafka.coordinator.group.SpecialGroup;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.TopicDeletions;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A share group. The coordinator spreads the members over the partitions, and {@link StateOperations} gives each partition a state first.
 * So the first assignment of a new group is empty, as in Kafka.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka KIP-932
 */
public final class ShareGroup implements SpecialGroup {

    private static final Duration EXPULSION_RETRY_PAUSE = Duration.ofMillis(500);

    private final String groupId;
    private final ShardContext context;
    private final GroupJournal journal;
    private final ShareGroups broker;
    private final MemberTimers timers;
    private final StateOperations partitions;
    private ShareGroupState state = new ShareGroupState();
    private boolean isInLog;
    private boolean hasEnded;

    ShareGroup(String groupId, ShardContext context, GroupJournal journal, ShareGroups broker) {
        this.groupId = groupId;
        this.context = context;
        this.journal = journal;
        this.broker = broker;
        timers = new MemberTimers(context, this::expel);
        partitions = new StateOperations(this, broker);
    }

    /** {@return the members and assignments} */
    public ShareGroupState state() {
        return state;
    }

    /** {@return the operations on the states of the group's share-partitions} */
    public StateOperations partitions() {
        return partitions;
    }

    /** {@return the partitions of existing topics for which the group has a state} */
    public List<TopicPartition> sharePartitions() {
        return byName(state.initialized());
    }

    private List<TopicPartition> byName(Assignment assignment) {
        List<TopicPartition> named = new ArrayList<>();
        assignment
                .partitions()
                .forEach((topicId, indexes) -> broker.image()
                        .get()
                        .topic(topicId)
                        .ifPresent(
                                topic -> indexes.forEach(index -> named.add(new TopicPartition(topic.name(), index)))));
        return named.stream().sorted().toList();
    }

    /** Lets a member join, stay or leave. */
    public void heartbeat(ShareHeartbeat heartbeat, Consumer<HeartbeatAnswer> answer) {
        Optional<ShareMember> known = state.find(heartbeat.memberId());
        ApiError refusal = check(heartbeat, known.isPresent());
        if (refusal.error() != ErrorCode.NONE) {
            answer.accept(HeartbeatAnswer.refused(refusal.error(), refusal.message()));
        } else if (heartbeat.epoch() == ConsumerHeartbeat.LEAVE) {
            journal.left(known.orElseThrow().clientId(), "");
            HeartbeatAnswer left = new HeartbeatAnswer(
                    ErrorCode.NONE, null, heartbeat.memberId(), heartbeat.epoch(), Duration.ZERO, null);
            remove(
                    known.orElseThrow(),
                    error -> answer.accept(error == ErrorCode.NONE ? left : HeartbeatAnswer.refused(error, null)));
        } else {
            advance(heartbeat.update(known), heartbeat.topics() != null, answer);
        }
    }

    private ApiError check(ShareHeartbeat heartbeat, boolean isMember) {
        int epoch = heartbeat.epoch();
        int maxSize = broker.config().intValue("group.share.max.size");
        if (!isMember && epoch != ConsumerHeartbeat.LEAVE && state.members().size() >= maxSize) {
            return new ApiError(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The share group has reached its maximum capacity of " + maxSize + " members.");
        }
        if (!isMember && epoch != ConsumerHeartbeat.JOIN) {
            return new ApiError(
                    ErrorCode.UNKNOWN_MEMBER_ID,
                    "Member " + heartbeat.memberId() + " is not a member of group " + groupId + ".");
        }
        ShareMember.Progress known = state.progress(heartbeat.memberId());
        return epoch <= ConsumerHeartbeat.JOIN || epoch == known.epoch() || epoch == known.previousEpoch()
                ? ApiError.NONE
                : new ApiError(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "epoch " + epoch + " of " + heartbeat.memberId() + " (expected: " + known.epoch()
                                + "); it must join again");
    }

    /** @param isFull whether the answer must contain the assignment, also if it has not changed */
    private void advance(ShareMember member, boolean isFull, Consumer<HeartbeatAnswer> answer) {
        ShareGroupChange change = change();
        change.update(member);
        long passedMillis = context.wallMillis() - state.assignmentMillis();
        // The time is negative if the coordinator before this one had a clock that is ahead.
        boolean isDue = passedMillis < 0 || passedMillis >= config().intValue("share.assignment.interval.ms");
        if (isDue && change.state().epoch() > state.targetEpoch()) {
            change.assign(context.wallMillis());
        }
        ShareMember.Progress reached = change.reconcile(member);
        boolean tells = isFull
                || !reached.assigned().equals(state.progress(member.memberId()).assigned());
        HeartbeatAnswer success = new HeartbeatAnswer(
                ErrorCode.NONE,
                null,
                member.memberId(),
                reached.epoch(),
                config().millis("share.heartbeat.interval.ms"),
                tells ? reached.assigned() : null);
        if (write(
                change,
                error -> answer.accept(error == ErrorCode.NONE ? success : HeartbeatAnswer.refused(error, null)))) {
            partitions.initializeMissing(change.subscribed());
        }
        // Even a refused change shows that the member lives.
        state.find(member.memberId()).ifPresent(this::renewSession);
    }

    private GroupConfig config() {
        return new GroupConfig(broker.image().get().configs().group(groupId), broker.config());
    }

    private void renewSession(ShareMember member) {
        timers.renewSession(member.memberId(), config().millis("share.session.timeout.ms"));
    }

    private void remove(ShareMember member, Consumer<ErrorCode> answer) {
        ShareGroupChange change = change();
        change.remove(member);
        if (write(change, answer)) {
            timers.stop(member.memberId());
        }
    }

    ShareGroupChange change() {
        return new ShareGroupChange(groupId, state, broker.image().get());
    }

    /** Appends a change to the log and applies it, and returns whether the log has accepted it. The answer comes when it is committed. */
    boolean write(ShareGroupChange change, Consumer<ErrorCode> answer) {
        if (hasEnded) {
            answer.accept(ErrorCode.NOT_COORDINATOR);
            return false;
        }
        return context.write(change.records(), () -> apply(change), answer);
    }

    private void apply(ShareGroupChange change) {
        ShareGroupState next = change.state();
        if (next.epoch() != state.epoch()) {
            journal.reassigned(
                    "epoch=" + next.epoch(),
                    next.members().stream().map(ShareMember::clientId).toList());
        }
        isInLog |= !change.records().isEmpty();
        state = next;
    }

    /** {@return whether this new group has written a record} */
    boolean isInLog() {
        return isInLog;
    }

    @Override
    public void expel(String memberId) {
        timers.stop(memberId);
        state.find(memberId).filter(member -> context.rules().mustExpel(false)).ifPresent(member -> {
            journal.expelled(member.clientId(), "no heartbeat in time");
            // The timer ends with the member. It runs only if the log refuses the removal.
            timers.renewSession(memberId, EXPULSION_RETRY_PAUSE);
            remove(member, error -> {});
        });
    }

    @Override
    public GroupDescription describe() {
        return new GroupDescription(
                groupId,
                type(),
                state.kafkaName(),
                state.epoch(),
                type().kafkaName(),
                "",
                state.members().stream()
                        .map(member -> new GroupDescription.MemberDescription(
                                new MemberIdentity(member.memberId(), null),
                                member.clientId(),
                                member.clientHost(),
                                new byte[0],
                                new byte[0],
                                byName(state.progress(member.memberId()).assigned())))
                        .toList());
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public GroupType type() {
        return GroupType.SHARE;
    }

    @Override
    public boolean hasMembers() {
        return !state.members().isEmpty();
    }

    @Override
    public boolean keepsOffsets() {
        return false;
    }

    @Override
    public OptionalLong retentionStart(CommittedOffset offset) {
        return OptionalLong.empty();
    }

    @Override
    public Optional<Set<String>> subscribedTopics() {
        return Optional.empty();
    }

    @Override
    public ErrorCode checkCommit(
            MemberIdentity identity, int epoch, Set<TopicPartition> committed, boolean inTransaction) {
        return ErrorCode.GROUP_ID_NOT_FOUND;
    }

    /** Kafka answers as for a group that does not exist: without offsets, and without an error. */
    @Override
    public ErrorCode checkFetch(@Nullable String memberId, int epoch) {
        return ErrorCode.NONE;
    }

    /** The share coordinators delete the states of these topics by themselves. */
    @Override
    public void topicsDeleted() {
        TopicDeletions deletions = broker.image().get().topicDeletions();
        write(change().partitions(known -> known.without(deletions::contains)), error -> {});
    }

    @Override
    public void prepareDeletion(Consumer<ErrorCode> answer) {
        partitions.deleteAll(answer);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return new ShareRecords(groupId).groupTombstones(broker.image().get());
    }

    @Override
    public void replay(CoordinatorRecord record) {
        state.replay(record);
    }

    @Override
    public void begin() {
        state.members().forEach(this::renewSession);
    }

    @Override
    public void end(ErrorCode reason) {
        hasEnded = true;
        timers.end();
    }
}
