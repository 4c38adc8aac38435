package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Moves a classic group from one generation to the next: its members join, the leader assigns the work, and all members work until a member
 * joins or leaves.
 *
 * <pre>
 *   EMPTY --(join)--&gt; PREPARING_REBALANCE --(all joined, or time is over)--&gt; COMPLETING_REBALANCE --(assignment stored)--&gt; STABLE
 *     ^                 |      ^                                                    |                                     |
 *     +-(no one joined)-+      +---------------(a member joins again, leaves, or is silent for too long)------------------+
 * </pre>
 *
 * <p>A generation is stored when its leader has assigned. If another broker becomes the coordinator before that, members that were joining
 * must join again.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/Kafka+Client-side+Assignment+Proposal Client-side assignment
 */
final class Rebalance {

    /** How long a new member may wait for its first generation. Clients repeat their join before that. */
    private static final Duration NEW_MEMBER_JOIN_TIMEOUT = Duration.ofMinutes(5);

    private final String groupId;
    private final ShardContext context;
    private final GroupJournal journal;
    private final Duration initialDelay;
    private final GroupMembers members;
    /** The member ids that clients have got but have not joined with yet, with the timers that end their validity. */
    private final Map<String, Timers.Timer> pendingMembers = new LinkedHashMap<>();

    private final TreeSet<String> pendingSyncs = new TreeSet<>();
    private GroupPhase phase = GroupPhase.EMPTY;
    private int generation;
    private @Nullable String protocolName;
    private long phaseSinceMillis;
    /** Whether the rebalance waits some time for more members, because the group was empty before. */
    private boolean awaitsMoreMembers;

    private boolean hasNewMember;
    private boolean hasEnded;
    private Timers.@Nullable Timer joinLimit;
    private Timers.@Nullable Timer syncLimit;

    /** Makes the rebalance of an empty group. */
    Rebalance(String groupId, ShardContext context, GroupJournal journal, Duration initialDelay, GroupMembers members) {
        this.groupId = groupId;
        this.context = context;
        this.journal = journal;
        this.initialDelay = initialDelay;
        this.members = members;
        phaseSinceMillis = context.wallMillis();
    }

    /** Restores a generation from the log. The sessions of its members start when the group begins. */
    void restore(StoredGeneration stored) {
        generation = stored.generation();
        protocolName = stored.protocolName();
        phaseSinceMillis = stored.sinceMillis();
        stored.members().forEach(member -> members.add(member, stored.protocolType()));
        members.restore(stored.protocolType(), stored.leaderId());
        phase = members.isEmpty() ? GroupPhase.EMPTY : GroupPhase.STABLE;
    }

    /** Stops all timers, and answers all waiting requests with this error. */
    void end(ErrorCode reason) {
        hasEnded = true;
        for (ClassicMember member : members.all()) {
            member.session(null);
            member.joined(JoinAnswer.refused(reason, member.memberId()));
            member.synced(SyncAnswer.refused(reason));
        }
        cancel(joinLimit);
        cancel(syncLimit);
        pendingMembers.values().forEach(Timers.Timer::cancel);
    }

    GroupPhase phase() {
        return phase;
    }

    int generation() {
        return generation;
    }

    long phaseSinceMillis() {
        return phaseSinceMillis;
    }

    @Nullable
    String protocolName() {
        return protocolName;
    }

    /**
     * Adds a member id that a client has got from the coordinator. The client must join again with this id, and the group waits for the
     * client as for a member.
     */
    void addPendingMember(String memberId, Duration limit) {
        pendingMembers.put(memberId, context.schedule(limit, () -> {
            pendingMembers.remove(memberId);
            completeIfAllJoined();
        }));
    }

    boolean removePendingMember(String memberId) {
        Timers.Timer limit = pendingMembers.remove(memberId);
        cancel(limit);
        return limit != null;
    }

    /** Adds a new member. It waits for its first generation. */
    void addMember(ClassicMember member, String protocolType) {
        members.add(member, protocolType);
        hasNewMember = true;
        member.session(context.schedule(NEW_MEMBER_JOIN_TIMEOUT, () -> expel(member)));
        prepare();
    }

    /** {@return how many clients the next generation waits for: the members, and the clients that have only got a member id} */
    int expectedCount() {
        return members.size() + pendingMembers.size();
    }

    /** Members have left. A running rebalance no longer waits for them. Otherwise the remaining members need a new rebalance. */
    void membersLeft() {
        if (phase == GroupPhase.PREPARING_REBALANCE) {
            completeIfAllJoined();
        } else if (phase != GroupPhase.EMPTY) {
            prepare();
        }
    }

    /** Starts a rebalance: all members must join again. */
    void prepare() {
        if (phase == GroupPhase.PREPARING_REBALANCE) {
            return;
        }
        if (phase == GroupPhase.COMPLETING_REBALANCE) {
            members.all().forEach(member -> member.assign(ClassicMember.NOTHING));
            refuseSyncs(ErrorCode.REBALANCE_IN_PROGRESS);
        }
        cancel(syncLimit);
        awaitsMoreMembers = phase == GroupPhase.EMPTY;
        enter(GroupPhase.PREPARING_REBALANCE);
        if (awaitsMoreMembers) {
            hasNewMember = false;
            awaitMoreMembers(initialDelay, members.rebalanceTimeout());
        } else if (haveAllJoined()) {
            completeJoin();
        } else {
            awaitJoins();
        }
    }

    /** Waits for more members as long as new members join, up to a limit. */
    private void awaitMoreMembers(Duration delay, Duration limit) {
        joinLimit = context.schedule(delay, () -> {
            Duration left = limit.minus(delay);
            if (hasNewMember && left.compareTo(Duration.ZERO) > 0) {
                hasNewMember = false;
                awaitMoreMembers(delay.compareTo(left) < 0 ? delay : left, left);
            } else {
                completeJoin();
            }
        });
    }

    private void awaitJoins() {
        joinLimit = context.schedule(members.rebalanceTimeout(), this::completeJoin);
    }

    private boolean haveAllJoined() {
        return pendingMembers.isEmpty() && members.all().stream().allMatch(ClassicMember::isAwaitingJoin);
    }

    void completeIfAllJoined() {
        if (phase == GroupPhase.PREPARING_REBALANCE && !awaitsMoreMembers && haveAllJoined()) {
            completeJoin();
        }
    }

    /** Begins the next generation with the members that have joined. */
    private void completeJoin() {
        cancel(joinLimit);
        awaitsMoreMembers = false;
        for (ClassicMember member : members.all()) {
            if (!member.isAwaitingJoin() && !member.isStatic()) {
                journal.expelled(
                        member.clientId(),
                        "no JoinGroup request within "
                                + members.rebalanceTimeout().toMillis() + " ms");
                member.session(null);
                members.remove(member);
            }
        }
        if (!members.isEmpty() && !members.electJoinedLeader()) {
            awaitJoins(); // only static members are left, and none has joined
            return;
        }
        generation = context.rules().nextGeneration(generation);
        pendingSyncs.clear();
        journal.rebalanced(
                "generation=" + generation,
                members.all().stream().map(ClassicMember::clientId).toList());
        if (members.isEmpty()) {
            protocolName = null;
            enter(GroupPhase.EMPTY);
            context.append(List.of(record(ClassicMember::assignment)));
            return;
        }
        protocolName = members.electProtocol();
        enter(GroupPhase.COMPLETING_REBALANCE);
        for (ClassicMember member : members.all()) {
            pendingSyncs.add(member.memberId());
            renewSession(member);
            member.joined(joined(member));
        }
        int begun = generation;
        syncLimit = context.schedule(members.rebalanceTimeout(), () -> {
            if (generation == begun) {
                expelPendingSyncs();
            }
        });
    }

    private void expelPendingSyncs() {
        for (String memberId : List.copyOf(pendingSyncs)) {
            members.find(memberId).ifPresent(member -> {
                journal.expelled(member.clientId(), "no SyncGroup request after it joined");
                member.session(null);
                members.remove(member);
            });
        }
        if (!pendingSyncs.isEmpty()) {
            pendingSyncs.clear();
            prepare();
        }
    }

    JoinAnswer joined(ClassicMember member) {
        List<JoinAnswer.JoinedMember> all = members.isLeader(member.memberId())
                ? members.all().stream()
                        .map(each -> new JoinAnswer.JoinedMember(each.identity(), each.metadata(protocolName)))
                        .toList()
                : List.of();
        return new JoinAnswer(
                ErrorCode.NONE,
                member.memberId(),
                generation,
                members.protocolType(),
                protocolName,
                String.valueOf(members.leaderId()),
                false,
                all);
    }

    /** A member has asked for its assignment. */
    void memberHasSynced(ClassicMember member) {
        pendingSyncs.remove(member.memberId());
        if (pendingSyncs.isEmpty()) {
            cancel(syncLimit);
        }
    }

    /** Stores the assignments. Members get their assignments when no change of the coordinator can undo them. */
    void store(Map<String, byte[]> assignments) {
        int assigned = generation;
        Consumer<ErrorCode> stored = error -> {
            if (hasEnded || phase != GroupPhase.COMPLETING_REBALANCE || generation != assigned) {
                return; // a new rebalance has begun, or another broker coordinates the group
            }
            if (error == ErrorCode.NONE) {
                members.all()
                        .forEach(member ->
                                member.assign(assignments.getOrDefault(member.memberId(), ClassicMember.NOTHING)));
                enter(GroupPhase.STABLE);
                members.all().forEach(member -> {
                    if (member.isAwaitingSync()) {
                        renewSession(member);
                        member.synced(assigned(member));
                    }
                });
            } else {
                refuseSyncs(error);
                prepare();
            }
        };
        context.write(
                List.of(record(member -> assignments.getOrDefault(member.memberId(), ClassicMember.NOTHING))),
                () -> {},
                stored);
    }

    SyncAnswer assigned(ClassicMember member) {
        return new SyncAnswer(ErrorCode.NONE, members.protocolType(), protocolName, member.assignment());
    }

    private void refuseSyncs(ErrorCode reason) {
        for (ClassicMember member : members.all()) {
            if (member.isAwaitingSync()) {
                renewSession(member);
                member.synced(SyncAnswer.refused(reason));
            }
        }
    }

    /** {@return the record of this generation for the log, with these assignments} */
    CoordinatorRecord record(Function<ClassicMember, byte[]> assignment) {
        return GroupRecords.generation(
                groupId,
                new StoredGeneration(
                        generation,
                        String.valueOf(members.protocolType()),
                        protocolName,
                        members.leaderId(),
                        phaseSinceMillis,
                        List.copyOf(members.all())),
                assignment);
    }

    void renewSession(ClassicMember member) {
        member.session(context.schedule(member.sessionTimeout(), () -> {
            // A member that waits for an answer sends no heartbeats.
            if (context.rules().mustExpel(member.isAwaitingJoin() || member.isAwaitingSync())) {
                expel(member);
            }
        }));
    }

    /** The session timeout of a member is over. */
    void expel(ClassicMember member) {
        journal.expelled(
                member.clientId(), "no heartbeat for " + member.sessionTimeout().toMillis() + " ms");
        remove(member);
        membersLeft();
    }

    void remove(ClassicMember member) {
        member.session(null);
        members.remove(member);
        pendingSyncs.remove(member.memberId());
        member.joined(JoinAnswer.refused(ErrorCode.UNKNOWN_MEMBER_ID, ""));
        member.synced(SyncAnswer.refused(ErrorCode.UNKNOWN_MEMBER_ID));
    }

    private void enter(GroupPhase next) {
        phase = next;
        phaseSinceMillis = context.wallMillis();
    }

    private static void cancel(Timers.@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
