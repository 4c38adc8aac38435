package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.util.function.Supplier;

// Reference kafka#reassignments: To control the speed, prefer `follower.replication.throttled.rate`. The leader's
// throttle is less exact: when the move begins, the leader can send the bytes of 11 seconds in one burst.
/**
 * The bytes that one broker has recently sent, or fetched, for all its throttled replicas together. The bytes of replicas in sync count too, but
 * the callers hold back only replicas that are not in sync.
 *
 * <p>Threading: the broker's event loop.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-73+Replication+Quotas KIP-73
 */
public final class ReplicationQuota {

    private final Host host;
    private final Supplier<BrokerConfig> config;
    private final String rateName;
    private final RateWindow usage;

    private ReplicationQuota(Host host, Supplier<BrokerConfig> config, String rateName) {
        this.host = host;
        this.config = config;
        this.rateName = rateName;
        BrokerConfig atStart = config.get();
        this.usage = new RateWindow(new QuotaWindow(
                atStart.intValue("replication.quota.window.num"),
                atStart.intValue("replication.quota.window.size.seconds") * 1000L));
    }

    /** {@return a new quota for the records that a broker sends to followers} */
    public static ReplicationQuota ofLeader(Host host, Supplier<BrokerConfig> config) {
        return new ReplicationQuota(host, config, "leader.replication.throttled.rate");
    }

    /** {@return a new quota for the records that a broker fetches from leaders} */
    public static ReplicationQuota ofFollower(Host host, Supplier<BrokerConfig> config) {
        return new ReplicationQuota(host, config, "follower.replication.throttled.rate");
    }

    /** Counts bytes, even if they exceed the quota. Zero bytes begin a sample too, which makes the measured time longer. */
    public void add(long bytes) {
        usage.add((double) bytes, host.clock().millis());
    }

    /** {@return whether the measured rate is above the present limit} */
    public boolean isExceeded() {
        return usage.rateSinceOldestSample(host.clock().millis()) > config.get().longValue(rateName);
    }
}
