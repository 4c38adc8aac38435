package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.kafka.replica.FollowerFetch;
import io.embeddedcluster.internal.kafka.replica.LeaderReplica;

/**
 * A follower that has all records of a partition. Its fetch session leaves the partition out until the partition changes. So a fetch costs
 * the same among thousands of idle partitions as alone.
 */
public final class IdleFollower {

    private final LeaderReplica leader;
    private final int nodeId;
    private final FollowerFetch fetch;
    private final Session session;
    private boolean isAwake;

    IdleFollower(LeaderReplica leader, int nodeId, FollowerFetch fetch, Session session) {
        this.leader = leader;
        this.nodeId = nodeId;
        this.fetch = fetch;
        this.session = session;
    }

    /** Reports the fetches since the follower became idle to the leader, and lets the session read the partition again. Idempotent. */
    public void wake() {
        if (!isAwake) {
            isAwake = true;
            leader.onIdleFetch(nodeId, fetch, session.lastFetchMillis());
            session.readAgain();
        }
    }

    /** The fetch session that leaves the partition out. */
    public interface Session {

        /** {@return the time of the session's last fetch} */
        long lastFetchMillis();

        /** The session must read the partition from now on. */
        void readAgain();
    }
}
