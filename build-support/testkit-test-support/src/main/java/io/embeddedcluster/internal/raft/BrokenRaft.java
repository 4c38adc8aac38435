package io.embeddedcluster.internal.raft;

/** Raft with one broken rule, for tests of the code that uses Raft. */
public final class BrokenRaft {

    private BrokenRaft() {}

    /** A leader commits an entry that only it has on its disk. */
    public static RaftRules leaderCommitsAlone() {
        return new RaftRules() {
            @Override
            int copiesToCommit(int voters) {
                return 1;
            }
        };
    }

    /** Half of an even number of voters counts as a majority. Such a number of voters only comes from a change of members. */
    public static RaftRules halfIsEnough() {
        return new RaftRules() {
            @Override
            int quorum(int voters) {
                return (voters + 1) / 2;
            }
        };
    }
}
