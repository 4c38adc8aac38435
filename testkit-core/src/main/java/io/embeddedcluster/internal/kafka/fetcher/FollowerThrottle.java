package io.embeddedcluster.internal.kafka.fetcher;

import io.embeddedcluster.internal.kafka.quota.ReplicationQuota;
import java.util.function.BooleanSupplier;

/**
 * The limit for the fetches of one follower.
 *
 * @param isListed whether the topic lists the replica as throttled now
 * @param quota the quota that all throttled followers of this broker share
 */
public record FollowerThrottle(BooleanSupplier isListed, ReplicationQuota quota) {

    void count(int bytes) {
        if (isListed.getAsBoolean()) {
            quota.add(bytes);
        }
    }

    boolean isExceeded() {
        return isListed.getAsBoolean() && quota.isExceeded();
    }
}
