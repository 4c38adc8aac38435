package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.slots.KnownNode.Health;

/**
 * Decides whether this node serves keys. A master that was alone waits before it serves again, so that it learns first whether a replica has
 * replaced it.
 */
final class Availability {

    // Reference redis#defaults-and-times: a new cluster serves keys | after 2 s | at once. But a restarted master still
    // waits 2 s
    private static final long START_DELAY_MILLIS = 2_000;
    private static final long MIN_REJOIN_DELAY_MILLIS = 500;
    private static final long MAX_REJOIN_DELAY_MILLIS = 5_000;

    private final Surroundings around;
    private final long startMillis;
    private long minorityMillis = KnownNode.NEVER;
    private boolean isOk;

    /** @param isNew whether the cluster begins with this start, so that no node can have been replaced */
    Availability(Surroundings around, boolean isNew) {
        this.around = around;
        this.startMillis = isNew ? KnownNode.NEVER : around.now();
    }

    /** {@return whether the state of the cluster is {@code ok}} */
    boolean isOk() {
        return isOk;
    }

    /** Must be called after each change, and regularly. */
    void update() {
        long now = around.now();
        boolean isMaster = around.myself().isMaster();
        if (isMaster && !isOk && now - startMillis < START_DELAY_MILLIS) {
            return;
        }
        boolean reachesMajority = reachesMajority();
        if (!reachesMajority) {
            minorityMillis = now;
        }
        long delay = Math.min(
                MAX_REJOIN_DELAY_MILLIS,
                Math.max(MIN_REJOIN_DELAY_MILLIS, around.spec().nodeTimeoutMillis()));
        boolean isNowOk = reachesMajority && (isCovered() || !around.spec().needsFullCoverage());
        if (!isNowOk || isOk || !isMaster || now - minorityMillis >= delay) {
            isOk = isNowOk;
        }
    }

    // Reference redis#clients-under-faults: If a master is cut off from the other nodes of a Redis Cluster, it answers
    // `CLUSTERDOWN`. Jedis then throws at once, and keeps using this master until the network heals.
    private boolean reachesMajority() {
        int reachable = 0;
        for (KnownNode node : around.table().all()) {
            reachable += node.isVoter() && node.health() == Health.OK ? 1 : 0;
        }
        return reachable >= around.quorum();
    }

    /** {@return whether each slot has an owner that has not failed} */
    private boolean isCovered() {
        int covered = 0;
        for (KnownNode node : around.table().all()) {
            covered += node.isFailed() ? 0 : node.slotCount();
        }
        return covered == HashSlot.COUNT;
    }
}
