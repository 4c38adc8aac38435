package io.embeddedcluster.internal.raft;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.RaftMessage.AppendEntries;
import io.embeddedcluster.internal.raft.RaftMessage.InstallSnapshot;
import io.embeddedcluster.internal.raft.RaftMessage.LogRequest;
import io.embeddedcluster.internal.raft.RaftMessage.TimeoutNow;
import org.jspecify.annotations.Nullable;

/**
 * A node that takes entries from the leader. If it does not hear from a leader before its election timeout, a voter starts a
 * pre-vote (§5.2), and a learner asks the other nodes for the log.
 */
final class Follower extends Role {

    private final EntriesReceiver entries;
    private @Nullable NodeName leader;
    private long lastHeard;
    private long electionDeadline;

    Follower(RaftCore core, @Nullable NodeName leader) {
        super(core);
        this.entries = new EntriesReceiver(core);
        this.leader = leader;
    }

    @Override
    RaftRole reportedRole() {
        return RaftRole.FOLLOWER;
    }

    @Override
    @Nullable
    NodeName leader() {
        return leader;
    }

    @Override
    boolean hasActiveLeader() {
        return leader != null
                && core().now() - lastHeard < core().spec().electionTimeoutMin().toNanos();
    }

    @Override
    void begin() {
        lastHeard = core().now();
        electionDeadline = core().randomElectionDeadline();
        if (leader == null && !core().quorum().isSelfVoter()) {
            core().requestLog();
        }
    }

    /** Forwards the request to its leader, if it comes from the node that wants the log. */
    @Override
    void onLogRequest(NodeName from, NodeName node) {
        if (leader != null && from.equals(node) && !leader.equals(node)) {
            core().send(leader, new LogRequest(node));
        }
    }

    @Override
    long deadline() {
        return electionDeadline;
    }

    @Override
    void onDeadline() {
        core().seekLeader();
    }

    @Override
    void onVoteGiven() {
        electionDeadline = core().randomElectionDeadline();
    }

    @Override
    void onAppendEntries(NodeName from, AppendEntries request) {
        onLeaderContact(from);
        entries.onAppendEntries(from, request);
    }

    @Override
    void onInstallSnapshot(NodeName from, InstallSnapshot request) {
        onLeaderContact(from);
        entries.onInstallSnapshot(from, request);
    }

    /** Starts an election without a pre-vote, because the leader asks for it (thesis §3.10). */
    @Override
    void onTimeoutNow(NodeName from, TimeoutNow request) {
        if (core().quorum().isSelfVoter()) {
            core().record("raft-leadership-offered", "from=" + from);
            core().campaign(true);
        }
    }

    @Override
    void forgetLeader() {
        leader = null;
        electionDeadline = core().randomEarlyDeadline();
        core().announce();
    }

    private void onLeaderContact(NodeName from) {
        leader = from;
        lastHeard = core().now();
        electionDeadline = core().randomElectionDeadline();
        core().announce();
    }
}
