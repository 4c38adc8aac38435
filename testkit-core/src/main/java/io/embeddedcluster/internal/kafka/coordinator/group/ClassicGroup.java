package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A group with the classic protocol. This class checks and answers the requests of members. {@link Rebalance} moves the group from one
 * generation to the next.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-345%3A+Introduce+static+membership+protocol+to+reduce+consumer+rebalances KIP-345: static members
 */
final class ClassicGroup implements Group {

    private final String groupId;
    private final ShardContext context;
    private final GroupJournal journal;
    private final GroupSettings settings;
    private final GroupMembers members = new GroupMembers();
    private final Rebalance rebalance;

    ClassicGroup(String groupId, ShardContext context, GroupJournal journal, GroupSettings settings) {
        this.groupId = groupId;
        this.context = context;
        this.journal = journal;
        this.settings = settings;
        rebalance = new Rebalance(groupId, context, journal, settings.initialRebalanceDelay(), members);
    }

    /** Restores a generation from the log. The sessions of its members start in {@link #begin}. */
    void restore(StoredGeneration stored) {
        rebalance.restore(stored);
    }

    @Override
    public void begin() {
        members.all().forEach(rebalance::renewSession);
    }

    /** Continues with the members of a consumer group. They must join again. */
    void continueFrom(StoredGeneration generation) {
        restore(generation);
        begin();
        rebalance.prepare();
    }

    @Override
    public void end(ErrorCode reason) {
        rebalance.end(reason);
    }

    @Override
    public String groupId() {
        return groupId;
    }

    GroupPhase phase() {
        return rebalance.phase();
    }

    int generation() {
        return rebalance.generation();
    }

    @Nullable
    String protocolName() {
        return rebalance.protocolName();
    }

    @Override
    public OptionalLong retentionStart(CommittedOffset offset) {
        if (members.protocolType() == null) {
            return OptionalLong.of(offset.commitMillis()); // clients of this group assign partitions themselves
        }
        return switch (phase()) {
            case EMPTY -> OptionalLong.of(rebalance.phaseSinceMillis());
            case STABLE ->
                subscribedTopics().isPresent() ? OptionalLong.of(offset.commitMillis()) : OptionalLong.empty();
            case PREPARING_REBALANCE, COMPLETING_REBALANCE -> OptionalLong.empty();
        };
    }

    @Override
    public boolean hasMembers() {
        return phase() != GroupPhase.EMPTY;
    }

    GroupMembers members() {
        return members;
    }

    @Override
    public Optional<Set<String>> subscribedTopics() {
        Set<String> topics = new TreeSet<>();
        boolean isKnown = members.isEmpty() || ConsumerProtocol.CONSUMERS.equals(members.protocolType());
        for (ClassicMember member : members.all()) {
            Optional<List<String>> subscribed = ConsumerProtocol.subscription(member.metadata(protocolName()))
                    .map(ConsumerProtocol.Subscription::topics);
            isKnown &= subscribed.isPresent();
            subscribed.ifPresent(topics::addAll);
        }
        return isKnown ? Optional.of(topics) : Optional.empty();
    }

    @Override
    public void join(JoinRequest request, Consumer<JoinAnswer> answer) {
        MemberIdentity identity = request.identity();
        if (!hasRoomFor(identity.memberId())) {
            answer.accept(JoinAnswer.refused(ErrorCode.GROUP_MAX_SIZE_REACHED, ""));
        } else if (!members.canJoin(request.protocolType(), request.protocols())) {
            answer.accept(JoinAnswer.refused(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, identity.memberId()));
        } else if (identity.memberId().isEmpty()) {
            joinWithoutId(request, answer);
        } else if (rebalance.removePendingMember(identity.memberId())) {
            joinNew(request, identity, answer);
        } else {
            ErrorCode error = members.check(identity);
            if (error == ErrorCode.NONE) {
                members.find(identity.memberId()).ifPresent(member -> joinAgain(request, member, answer));
            } else {
                answer.accept(JoinAnswer.refused(error, identity.memberId()));
            }
        }
        rebalance.completeIfAllJoined();
    }

    private boolean hasRoomFor(String memberId) {
        return switch (phase()) {
            case EMPTY -> true;
            case PREPARING_REBALANCE ->
                members.find(memberId).filter(ClassicMember::isAwaitingJoin).isPresent()
                        || members.all().stream()
                                        .filter(ClassicMember::isAwaitingJoin)
                                        .count()
                                < settings.maxSize();
            case COMPLETING_REBALANCE, STABLE ->
                members.find(memberId).isPresent() || members.size() < settings.maxSize();
        };
    }

    private void joinWithoutId(JoinRequest request, Consumer<JoinAnswer> answer) {
        String instance = request.identity().instanceId();
        String memberId = (instance == null ? request.clientId() : instance) + "-" + context.newId();
        MemberIdentity identity = new MemberIdentity(memberId, instance);
        ClassicMember before = members.findStatic(instance).orElse(null);
        if (before != null) {
            replaceStatic(request, before, ClassicMember.of(request, identity), answer);
        } else if (instance == null && request.requiresKnownMemberId()) {
            rebalance.addPendingMember(memberId, request.sessionTimeout());
            answer.accept(JoinAnswer.refused(ErrorCode.MEMBER_ID_REQUIRED, memberId));
        } else {
            joinNew(request, identity, answer);
        }
    }

    private void joinNew(JoinRequest request, MemberIdentity identity, Consumer<JoinAnswer> answer) {
        ClassicMember member = ClassicMember.of(request, identity);
        member.awaitJoin(answer);
        rebalance.addMember(member, request.protocolType());
    }

    private void joinAgain(JoinRequest request, ClassicMember member, Consumer<JoinAnswer> answer) {
        boolean hasSameProtocols = member.hasSameProtocols(request.protocols());
        // In a stable group, the leader joins again to assign the partitions again, for example after a change of
        // topics.
        boolean isInGeneration = hasSameProtocols
                && (phase() == GroupPhase.COMPLETING_REBALANCE
                        || (phase() == GroupPhase.STABLE && !members.isLeader(member.memberId())));
        if (isInGeneration) {
            answer.accept(rebalance.joined(member)); // the answer to its last join was lost
            return;
        }
        member.update(request);
        // A member that has lost its connection joins a second time. Only the newer join gets its generation.
        member.joined(JoinAnswer.refused(ErrorCode.REBALANCE_IN_PROGRESS, member.memberId()));
        member.awaitJoin(answer);
        rebalance.prepare();
    }

    /** Replaces a static member that has restarted. Its old member id is fenced. The other members usually need not rebalance. */
    private void replaceStatic(
            JoinRequest request, ClassicMember before, ClassicMember now, Consumer<JoinAnswer> answer) {
        String leaderBefore = String.valueOf(members.leaderId());
        before.session(null);
        before.joined(JoinAnswer.refused(ErrorCode.FENCED_INSTANCE_ID, before.memberId()));
        before.synced(SyncAnswer.refused(ErrorCode.FENCED_INSTANCE_ID));
        now.assign(before.assignment());
        members.replace(before, now);
        rebalance.renewSession(now);
        // The metadata differ after each start. The others must rebalance only if the selected protocol changes.
        boolean staysStable =
                phase() == GroupPhase.STABLE && members.electProtocol().equals(protocolName());
        if (!staysStable) {
            now.awaitJoin(answer);
            rebalance.prepare();
            return;
        }
        context.write(List.of(rebalance.record(ClassicMember::assignment)), () -> {}, error -> {
            if (error != ErrorCode.NONE) {
                answer.accept(JoinAnswer.refused(error, now.memberId()));
            } else if (request.supportsSkippingAssignment()) {
                JoinAnswer joined = rebalance.joined(now);
                answer.accept(new JoinAnswer(
                        ErrorCode.NONE,
                        now.memberId(),
                        generation(),
                        joined.protocolType(),
                        protocolName(),
                        joined.leaderId(),
                        members.isLeader(now.memberId()),
                        joined.members()));
            } else {
                // A client without KIP-814 would assign if it learned that it leads. So it gets the leader id from
                // before the restart.
                answer.accept(new JoinAnswer(
                        ErrorCode.NONE,
                        now.memberId(),
                        generation(),
                        members.protocolType(),
                        protocolName(),
                        leaderBefore,
                        false,
                        List.of()));
            }
        });
    }

    @Override
    public void sync(SyncRequest request, Consumer<SyncAnswer> answer) {
        ErrorCode error = checkSync(request);
        ClassicMember member = members.find(request.identity().memberId()).orElse(null);
        if (error != ErrorCode.NONE || member == null) {
            answer.accept(SyncAnswer.refused(error));
            return;
        }
        rebalance.memberHasSynced(member);
        if (phase() == GroupPhase.STABLE) {
            rebalance.renewSession(member);
            answer.accept(rebalance.assigned(member));
            return;
        }
        member.awaitSync(answer);
        if (members.isLeader(member.memberId())) {
            rebalance.store(request.assignments());
        }
    }

    private ErrorCode checkSync(SyncRequest request) {
        ErrorCode error = members.check(request.identity());
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (request.generation() != generation()) {
            return ErrorCode.ILLEGAL_GENERATION;
        }
        boolean isConsistent = (request.protocolType() == null
                        || request.protocolType().equals(members.protocolType()))
                && (request.protocolName() == null || request.protocolName().equals(protocolName()));
        if (!isConsistent) {
            return ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
        }
        return phase() == GroupPhase.PREPARING_REBALANCE ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE;
    }

    @Override
    public ErrorCode heartbeat(MemberIdentity identity, int ofGeneration) {
        ErrorCode error = members.check(identity);
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (ofGeneration != generation()) {
            return ErrorCode.ILLEGAL_GENERATION;
        }
        members.find(identity.memberId()).ifPresent(rebalance::renewSession);
        return phase() == GroupPhase.PREPARING_REBALANCE ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE;
    }

    @Override
    public List<ErrorCode> leave(List<LeavingMember> leaving) {
        int before = rebalance.expectedCount();
        List<ErrorCode> results = leaving.stream().map(this::leave).toList();
        if (rebalance.expectedCount() < before) {
            rebalance.membersLeft();
        }
        return results;
    }

    private ErrorCode leave(LeavingMember leaving) {
        MemberIdentity identity = leaving.identity();
        if (rebalance.removePendingMember(identity.memberId())) {
            return ErrorCode.NONE;
        }
        boolean isNamedByInstance = identity.memberId().isEmpty() && identity.instanceId() != null;
        ErrorCode error =
                isNamedByInstance && members.findStatic(identity.instanceId()).isPresent()
                        ? ErrorCode.NONE
                        : members.check(identity);
        if (error == ErrorCode.NONE) {
            members.findStatic(identity.instanceId())
                    .or(() -> members.find(identity.memberId()))
                    .ifPresent(member -> {
                        journal.left(member.clientId(), leaving.reason());
                        rebalance.remove(member);
                    });
        }
        return error;
    }

    @Override
    public GroupDescription describe() {
        return GroupDescription.of(this);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return List.of(GroupRecords.groupTombstone(groupId));
    }

    @Override
    public ErrorCode checkFetch(@Nullable String memberId, int epoch) {
        return ErrorCode.NONE; // members of this protocol do not identify themselves in OffsetFetch
    }

    @Override
    public ErrorCode checkCommit(
            MemberIdentity identity, int ofGeneration, Set<TopicPartition> partitions, boolean inTransaction) {
        if (ofGeneration < 0 && phase() == GroupPhase.EMPTY) {
            return ErrorCode.NONE;
        }
        boolean claimsMembership = ofGeneration >= 0 || !identity.memberId().isEmpty() || identity.instanceId() != null;
        if (!claimsMembership) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        ErrorCode error = members.check(identity);
        if (!context.rules().mayCommit(error == ErrorCode.NONE, ofGeneration == generation())) {
            return error == ErrorCode.NONE ? ErrorCode.ILLEGAL_GENERATION : error;
        }
        if (inTransaction) {
            return ErrorCode.NONE;
        }
        if (phase() == GroupPhase.COMPLETING_REBALANCE) {
            return ErrorCode.REBALANCE_IN_PROGRESS;
        }
        members.find(identity.memberId()).ifPresent(rebalance::renewSession);
        return ErrorCode.NONE;
    }

    @Override
    public void expel(String memberId) {
        members.find(memberId).ifPresent(rebalance::expel);
    }
}
