package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.fetcher.FollowerThrottle;
import io.embeddedcluster.internal.kafka.quota.ReplicationQuota;
import java.util.function.Supplier;

// Reference kafka#reassignments: `follower.replication.throttled.replicas`, `leader.replication.throttled.replicas` |
// the topic | `*`, or replicas such as `0:3` for partition 0 on broker 3
/**
 * Applies the two replication quotas of a broker to the replicas that the configs of their topics list.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-73+Replication+Quotas KIP-73
 */
final class ReplicaThrottles {

    private final int nodeId;
    private final ReplicationQuota sent;
    private final ReplicationQuota fetched;

    ReplicaThrottles(Host host, int nodeId, Supplier<BrokerConfig> config) {
        this.nodeId = nodeId;
        this.sent = ReplicationQuota.ofLeader(host, config);
        this.fetched = ReplicationQuota.ofFollower(host, config);
    }

    /** {@return whether the records that this replica sends to followers count for the quota} */
    boolean isThrottledLeader(HostedReplica hosted) {
        return hosted.settings().throttledLeaders().has(hosted.topicPartition().partition(), nodeId);
    }

    // Reference kafka#reassignments: As in Kafka, a throttle slows only replicas that are not in sync, and only by
    // pauses between their fetches. One fetch copies up to 1 MB of a partition, so a smaller partition is not slowed at
    // all. Write more than 1 MB into the partition, or lower `replica.fetch.max.bytes`.
    /** {@return whether this leader must send a follower no records now} A follower in the ISR always gets its records. */
    boolean holdsBack(HostedReplica hosted, int follower) {
        return isThrottledLeader(hosted)
                && hosted.replica()
                        .leader()
                        .filter(leader -> !leader.isr().contains(follower))
                        .isPresent()
                && sent.isExceeded();
    }

    void countSent(long bytes) {
        sent.add(bytes);
    }

    /** {@return the throttle of this replica while it follows} */
    FollowerThrottle ofFollower(HostedReplica hosted) {
        int partition = hosted.topicPartition().partition();
        return new FollowerThrottle(() -> hosted.settings().throttledFollowers().has(partition, nodeId), fetched);
    }
}
