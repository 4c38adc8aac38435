package io.embeddedcluster.internal.kafka.replica;

/**
 * The settings of replication, named as in Kafka.
 *
 * @param minInsyncReplicas {@code min.insync.replicas} of the topic, from 1
 * @param lagTimeMaxMillis {@code replica.lag.time.max.ms} of the broker: how long a follower may lag and stay in the ISR
 * @param isMinIsrStrict whether a {@code min.insync.replicas} above the replication factor means all replicas, and the high watermark stands
 *     still while the ISR is smaller (KIP-966)
 */
public record ReplicaSettings(int minInsyncReplicas, long lagTimeMaxMillis, boolean isMinIsrStrict) {

    /** Kafka's defaults. */
    public static final ReplicaSettings DEFAULTS = new ReplicaSettings(1, 30_000);

    /** The settings of the newest release. */
    public ReplicaSettings(int minInsyncReplicas, long lagTimeMaxMillis) {
        this(minInsyncReplicas, lagTimeMaxMillis, true);
    }

    int effectiveMinIsr(int replicaCount) {
        return isMinIsrStrict ? Math.min(minInsyncReplicas, replicaCount) : minInsyncReplicas;
    }
}
