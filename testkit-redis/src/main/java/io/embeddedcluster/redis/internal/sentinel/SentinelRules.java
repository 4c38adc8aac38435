package io.embeddedcluster.redis.internal.sentinel;

/** The decisions on which the safety of a failover rests. The simulation plants its bugs in subclasses. */
public class SentinelRules {

    /** {@return whether a sentinel may vote} It votes once in an epoch. */
    protected boolean mayVote(long lastVoteEpoch, long epoch) {
        return lastVoteEpoch < epoch;
    }

    /** {@return how many votes make a leader} A small quorum can begin an election, but only a majority can win it. */
    protected int neededVoteCount(SentinelSpec spec) {
        return Math.max(spec.quorum(), spec.count() / 2 + 1);
    }

    /** {@return the epoch of a new election} */
    protected long nextEpoch(long currentEpoch) {
        return currentEpoch + 1;
    }

    /** {@return whether a sentinel takes the master that another sentinel announces} */
    protected boolean adopts(long ownConfigEpoch, long announcedConfigEpoch) {
        return announcedConfigEpoch > ownConfigEpoch;
    }

    /** {@return whether a server that should be a replica must be reconfigured} */
    protected boolean strays(boolean isMaster, boolean followsPresentMaster) {
        return isMaster || !followsPresentMaster;
    }
}
