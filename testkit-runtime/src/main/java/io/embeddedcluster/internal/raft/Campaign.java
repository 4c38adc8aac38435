package io.embeddedcluster.internal.raft;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.RaftMessage.AppendEntries;
import io.embeddedcluster.internal.raft.RaftMessage.InstallSnapshot;
import io.embeddedcluster.internal.raft.RaftMessage.RequestVote;
import java.util.TreeSet;

/**
 * A role in which a node asks all other voters for their votes, until a majority has granted them or the election times out.
 * A {@link PreCandidate} asks whether it would win an election, a {@link Candidate} runs in one.
 */
abstract class Campaign extends Role {

    private final TreeSet<NodeName> granted = new TreeSet<>();
    private long electionDeadline;
    private long askDeadline = Long.MAX_VALUE;

    Campaign(RaftCore core) {
        super(core);
    }

    abstract RequestVote request();

    /** Called once, when a majority has granted its votes. */
    abstract void won();

    @Override
    RaftRole reportedRole() {
        return RaftRole.CANDIDATE;
    }

    @Override
    void begin() {
        electionDeadline = core().randomCampaignDeadline();
    }

    @Override
    long deadline() {
        return Math.min(electionDeadline, askDeadline);
    }

    @Override
    void onDeadline() {
        if (core().now() >= electionDeadline) {
            // §5.2: a split vote. Thesis §9.6: run a pre-vote again before the next term.
            core().seekLeader();
        } else {
            ask();
        }
    }

    /** Asks the voters that have not granted their vote yet: the request may have been lost, or their answer may have changed. */
    void ask() {
        askDeadline = core().now() + core().spec().heartbeatInterval().toNanos();
        for (NodeName voter : core().quorum().voters()) {
            if (!voter.equals(core().spec().self()) && !granted.contains(voter)) {
                core().send(voter, request());
            }
        }
    }

    /**
     * Commits up to the commit index of another node, if both logs have that entry.
     *
     * <p>If this commits a change of members, the new voters can elect a leader alone. Otherwise the election could fail for
     * ever: the nodes that know of the commit may no longer be voters, and they do not vote for a node with a shorter log.
     */
    @Override
    void onPeerCommitIndex(long index, long term) {
        if (core().rules().hasCommittedEntry(core().log(), index, term)) {
            core().commitTo(index);
            checkMajority();
        }
    }

    void onGranted(NodeName voter) {
        granted.add(voter);
        checkMajority();
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private void checkMajority() {
        if (core().role() == this && core().quorum().hasMajority(granted::contains)) {
            won();
        }
    }

    /** §5.2: another node has won this term. */
    @Override
    void onAppendEntries(NodeName from, AppendEntries request) {
        core().stepDown(core().term(), from);
        core().role().onAppendEntries(from, request);
    }

    @Override
    void onInstallSnapshot(NodeName from, InstallSnapshot request) {
        core().stepDown(core().term(), from);
        core().role().onInstallSnapshot(from, request);
    }
}
