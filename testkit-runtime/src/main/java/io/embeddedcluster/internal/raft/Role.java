package io.embeddedcluster.internal.raft;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.RaftMessage.AppendEntries;
import io.embeddedcluster.internal.raft.RaftMessage.AppendReply;
import io.embeddedcluster.internal.raft.RaftMessage.InstallSnapshot;
import io.embeddedcluster.internal.raft.RaftMessage.RequestVoteReply;
import io.embeddedcluster.internal.raft.RaftMessage.TimeoutNow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current role of a node, which handles its events. The core passes a role only messages of the current term. */
abstract class Role {

    private final RaftCore core;

    Role(RaftCore core) {
        this.core = core;
    }

    final RaftCore core() {
        return core;
    }

    abstract RaftRole reportedRole();

    /** {@return the leader of this term that is reported to the application} */
    @Nullable
    NodeName leader() {
        return null;
    }

    /** {@return whether the node knows an active leader, so that it must not help another candidate (thesis §4.2.3)} */
    boolean hasActiveLeader() {
        return false;
    }

    /** Called once, when the node takes on this role. */
    abstract void begin();

    /** {@return when {@link #onDeadline} must be called} */
    abstract long deadline();

    abstract void onDeadline();

    /** Called when this node has given its vote to another node. */
    void onVoteGiven() {}

    /** Called when another node reports its commit index. */
    void onPeerCommitIndex(long index, long term) {}

    void onVoteReply(NodeName from, RequestVoteReply reply) {}

    abstract void onAppendEntries(NodeName from, AppendEntries request);

    abstract void onInstallSnapshot(NodeName from, InstallSnapshot request);

    /**
     * Called when a node asks for the log. It need not be a member.
     *
     * @param from the sender: that node itself, or a follower that forwards the request
     */
    void onLogRequest(NodeName from, NodeName node) {}

    void onAppendReply(NodeName from, AppendReply reply) {}

    void onTimeoutNow(NodeName from, TimeoutNow request) {}

    /** Called when more entries of this node's log have become durable. */
    void onDurable() {}

    void propose(List<Proposal> proposals) {}

    boolean acceptsProposals() {
        return false;
    }

    void transferLeadership() {}

    void forgetLeader() {}

    /** {@return the nodes that have answered this leader within an election timeout} */
    List<NodeName> activePeers() {
        return List.of();
    }

    /** {@return the {@link #activePeers} that have all entries that were committed before this leader's term} */
    List<NodeName> syncedPeers() {
        return List.of();
    }

    /** Called at the end of each event. Sends everything that is ready. */
    void flush() {}
}
