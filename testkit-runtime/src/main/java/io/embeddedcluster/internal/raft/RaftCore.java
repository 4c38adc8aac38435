package io.embeddedcluster.internal.raft;

import io.embeddedcluster.internal.host.NodeName;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Raft as a pure core: events come in through the methods of the first part, effects go out through {@link RaftEffects}. The
 * core reads no clock and uses neither disk nor network.
 *
 * <pre>{@code
 *             no active leader         majority would vote          majority votes
 *  Follower ------------------> PreCandidate ------------> Candidate -----------> Leader
 *     ^  \______________________________________________________^                    |
 *     |              TimeoutNow from the leader                                      |
 *     +--------------- a higher term, or (leader) no answer from a majority ---------+
 * }</pre>
 *
 * <p>The second part is the state that all roles share: term, vote, log, commit index and applied index.
 *
 * @spec https://raft.github.io/raft.pdf Raft paper
 */
final class RaftCore {

    /** A short entry counts as this many bytes, because the log needs memory for each entry. */
    private static final int MIN_ENTRY_BYTES = 128;

    /** The node takes a snapshot after this many bytes of entries, even if they are few, because it keeps them in memory. */
    static final int SNAPSHOT_AFTER_BYTES = 16 << 20;

    /** After a snapshot, the log keeps at most this many bytes of older entries. */
    static final int TRAILING_BYTES = 4 << 20;

    private static final int MOST_CAMPAIGN_HEARTBEATS = 9;

    private final RaftSpec spec;
    private final RaftRules rules;
    private final RaftEffects effects;
    private final RandomGenerator random;
    private final RaftLog log;
    private final Durability durability;
    private final JointQuorum quorum = new JointQuorum(this);
    private final MessageReceiver receiver = new MessageReceiver(this);
    private final boolean isFirstBoot;

    private long now;
    private long term;
    private @Nullable NodeName votedFor;
    private long commitIndex;
    private long appliedIndex;
    private @Nullable RaftSnapshot snapshot;

    /** The size of the entries that were applied since the last snapshot. */
    private long bytesSinceSnapshot;

    private Role role;

    private @Nullable Announcement announced;

    private record Announcement(
            RaftRole role, long term, @Nullable NodeName leader) {}

    RaftCore(RaftSpec spec, RaftRules rules, RandomGenerator random, RaftEffects effects, RaftState state) {
        this.spec = spec;
        this.rules = rules;
        this.random = random;
        this.effects = effects;
        this.durability = new Durability(rules);
        this.log = state.log();
        log.startWith(spec.membership());
        this.term = state.term();
        this.votedFor = state.votedFor();
        this.snapshot = state.snapshot();
        this.isFirstBoot = state.isFirstBoot();
        this.commitIndex = snapshot == null ? 0 : snapshot.lastIndex();
        this.appliedIndex = commitIndex;
        this.role = new Follower(this, null);
    }

    // ---- events in ----

    void start(long nowNanos) {
        now = nowNanos;
        // The last run may have ended before a sync. So nothing is answered before the first sync of this run.
        durability.wrote();
        become(role);
        // No log can be ahead of another one yet, so this node need not wait for a random timeout.
        SortedSet<NodeName> voters = quorum.voters();
        boolean isAlone = voters.size() == 1 && voters.contains(spec.self());
        if (isAlone
                || (isFirstBoot && voters.contains(spec.self()) && spec.self().equals(spec.firstCandidate()))) {
            become(new PreCandidate(this));
        }
        role.flush();
    }

    void onMessage(long nowNanos, NodeName from, RaftMessage message) {
        now = nowNanos;
        message.deliver(from, receiver);
        role.flush();
    }

    /** Called when {@link #deadline()} has passed. */
    void onDeadline(long nowNanos) {
        now = nowNanos;
        if (now >= role.deadline()) {
            role.onDeadline();
        }
        role.flush();
    }

    /** Proposes entries. They are lost if this node is not the leader. */
    void propose(long nowNanos, List<Proposal> proposals) {
        now = nowNanos;
        role.propose(proposals);
        role.flush();
    }

    void transferLeadership(long nowNanos) {
        now = nowNanos;
        role.transferLeadership();
        role.flush();
    }

    void forgetLeader(long nowNanos) {
        now = nowNanos;
        role.forgetLeader();
    }

    /** {@return whether the driver must start a sync now} */
    boolean wantsSync() {
        return durability.wantsSync();
    }

    void onSyncStarted() {
        durability.syncStarted(log.lastIndex());
    }

    void onSyncFinished(long nowNanos) {
        now = nowNanos;
        durability.syncFinished();
        role.onDurable();
        role.flush();
    }

    /** {@return when {@link #onDeadline} must be called next, in nanoseconds of cluster time} */
    long deadline() {
        return role.deadline();
    }

    /** {@return whether this node is the leader and accepts proposals} */
    boolean acceptsProposals() {
        return role.acceptsProposals();
    }

    /** {@return whether this node is the leader and accepts a change of members} */
    boolean acceptsReconfiguration() {
        return role.acceptsProposals() && rules.mayReconfigure(log.latestMembershipIndex(), commitIndex);
    }

    List<NodeName> activePeers() {
        return role.activePeers();
    }

    List<NodeName> syncedPeers() {
        return role.syncedPeers();
    }

    // ---- what the roles share ----

    RaftSpec spec() {
        return spec;
    }

    RaftRules rules() {
        return rules;
    }

    RaftLog log() {
        return log;
    }

    Durability durability() {
        return durability;
    }

    Role role() {
        return role;
    }

    long now() {
        return now;
    }

    long term() {
        return term;
    }

    @Nullable
    NodeName votedFor() {
        return votedFor;
    }

    long commitIndex() {
        return commitIndex;
    }

    long appliedIndex() {
        return appliedIndex;
    }

    @Nullable
    RaftSnapshot snapshot() {
        return snapshot;
    }

    JointQuorum quorum() {
        return quorum;
    }

    /** {@return a point in time after a random election timeout (§5.2)} */
    long randomElectionDeadline() {
        return now
                + random.nextLong(
                        spec.electionTimeoutMin().toNanos(),
                        spec.electionTimeoutMax().toNanos());
    }

    /** {@return a point in time within the next heartbeat interval} */
    long randomEarlyDeadline() {
        return now + random.nextLong(spec.heartbeatInterval().toNanos());
    }

    /** {@return when a campaign has failed} A long election timeout protects a leader, and must not make a split vote expensive. */
    long randomCampaignDeadline() {
        long mostNanos = MOST_CAMPAIGN_HEARTBEATS * spec.heartbeatInterval().toNanos();
        return spec.electionTimeoutMin().toNanos() > mostNanos
                ? now + random.nextLong(mostNanos / 2, mostNanos)
                : randomElectionDeadline();
    }

    void send(NodeName to, RaftMessage message) {
        effects.send(to, message);
    }

    /** Sends the message when everything written so far is on disk. */
    void sendOnceDurable(NodeName to, RaftMessage message) {
        durability.onceDurable(() -> effects.send(to, message));
    }

    void record(String kind, String detail) {
        effects.record(kind, "term=" + term + " " + detail);
    }

    void become(Role next) {
        role = next;
        announce();
        next.begin();
    }

    /** Becomes a follower, in a higher term or in the current one (§5.1). */
    void stepDown(long newTerm, @Nullable NodeName leader) {
        if (newTerm > term) {
            setTermAndVote(newTerm, null);
        }
        become(new Follower(this, leader));
    }

    /** Starts a pre-vote. A node without a vote asks for the log of the leader instead. */
    void seekLeader() {
        become(quorum.isSelfVoter() ? new PreCandidate(this) : new Follower(this, null));
    }

    /**
     * Asks other nodes for the log. A leader sends the log to members by itself, so only a node that is not a member, or that
     * the leader does not know as a member, needs this.
     *
     * <p>A voter does not send this to the other voters, because it already asks them for their votes. It asks the remaining
     * nodes, because they may have replaced the voters while this node was away.
     */
    void requestLog() {
        SortedSet<NodeName> asked = quorum.members();
        asked.addAll(spec.contacts());
        if (quorum.isSelfVoter()) {
            asked.removeAll(quorum.voters());
        }
        asked.remove(spec.self());
        asked.forEach(node -> send(node, new RaftMessage.LogRequest(spec.self())));
    }

    /** Starts an election in the next term (§5.2). */
    void campaign(boolean isTransfer) {
        setTermAndVote(term + 1, spec.self());
        become(new Candidate(this, isTransfer));
    }

    void voteFor(NodeName candidate) {
        if (!candidate.equals(votedFor)) {
            setTermAndVote(term, candidate);
        }
    }

    private void setTermAndVote(long newTerm, @Nullable NodeName newVote) {
        term = newTerm;
        votedFor = newVote;
        effects.saveVote(term, rules.voteToSave(votedFor));
        durability.wrote();
    }

    /** Appends entries. They replace all entries from the first one's index on. */
    void append(List<LogEntry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        durability.replacedAfter(entries.get(0).index() - 1);
        log.append(entries, rules::removeMemberships);
        effects.saveEntries(entries);
        durability.wrote();
    }

    /** Commits and applies all entries up to the index (§5.3). */
    void commitTo(long index) {
        if (index <= commitIndex) {
            return;
        }
        commitIndex = index;
        while (appliedIndex < commitIndex) {
            appliedIndex++;
            bytesSinceSnapshot += sizeBytes(appliedIndex);
            effects.apply(log.entry(appliedIndex));
        }
        if (isSnapshotDue()) {
            compact();
        }
    }

    /**
     * The next snapshot must wait until the log has grown to the size of the last snapshot (thesis §5.1.2). Otherwise the cost
     * per entry would rise with the size of the state. Bytes count and not only entries, because long entries could fill the
     * memory.
     */
    private boolean isSnapshotDue() {
        long coveredIndex = snapshot == null ? 0 : snapshot.lastIndex();
        long coveredBytes = snapshot == null ? 0 : snapshot.state().remaining();
        boolean isLong = appliedIndex - coveredIndex >= spec.snapshotAfterEntries()
                || bytesSinceSnapshot >= SNAPSHOT_AFTER_BYTES;
        return isLong && bytesSinceSnapshot >= coveredBytes;
    }

    private int sizeBytes(long index) {
        return Math.max(MIN_ENTRY_BYTES, log.entry(index).sizeBytes());
    }

    /** {@return the last entry that the log can drop after a snapshot of the applied state} */
    private long lastDroppableIndex() {
        long index = appliedIndex;
        long least = Math.max(log.baseIndex(), appliedIndex - spec.trailingEntries());
        for (long bytes = 0; index > least; index--) {
            bytes += sizeBytes(index);
            if (bytes > TRAILING_BYTES) {
                break;
            }
        }
        return index;
    }

    /** Takes a snapshot, and drops the older part of the log (§7). */
    private void compact() {
        RaftSnapshot taken = new RaftSnapshot(
                appliedIndex, log.termAt(appliedIndex), log.membershipAt(appliedIndex), effects.takeSnapshot());
        log.compactTo(lastDroppableIndex());
        saveSnapshot(taken);
        record("raft-snapshot-taken", "lastIndex=" + taken.lastIndex() + " logFrom=" + (log.baseIndex() + 1));
    }

    /** Replaces log and state with a snapshot from the leader (§7). */
    void install(RaftSnapshot received) {
        durability.replacedAfter(0);
        log.reset(received);
        saveSnapshot(received);
        commitIndex = received.lastIndex();
        appliedIndex = commitIndex;
        effects.restore(received);
        record("raft-snapshot-installed", "lastIndex=" + received.lastIndex());
    }

    private void saveSnapshot(RaftSnapshot saved) {
        snapshot = saved;
        bytesSinceSnapshot = 0;
        effects.saveSnapshot(saved);
        durability.wrote();
    }

    /** Reports role, term and leader to the application if one of them has changed. */
    void announce() {
        Announcement current = new Announcement(role.reportedRole(), term, role.leader());
        if (!Objects.equals(current, announced)) {
            announced = current;
            effects.roleChanged(current.role(), current.term(), current.leader());
        }
    }
}
