package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.promise.SeenOnWire;

/**
 * A record batch that a broker has acknowledged with acks=all, so that it must not be lost.
 *
 * @param topic the name of the topic
 * @param partition the number of the partition
 * @param leader the broker that acknowledged the batch
 * @param leaderEpoch the leader epoch of the acknowledgement; for a retried batch, it can be higher than the epoch of the batch itself;
 *     -1 if it is unknown
 * @param baseOffset the offset of the first record
 * @param lastOffset the offset of the last record
 * @param producer identifies the batch; the producer id is -1 if the producer was not idempotent
 * @param seen replaces the leader epoch if this is unknown
 */
public record AcknowledgedBatch(
        String topic,
        int partition,
        NodeName leader,
        int leaderEpoch,
        long baseOffset,
        long lastOffset,
        ProducerSequence producer,
        SeenOnWire seen) {

    /** {@return the first leader epoch whose election can have removed the batch} */
    int nextEpoch() {
        return Math.max(leaderEpoch, seen.leastLeaderEpoch()) + 1;
    }

    /** {@return whether the leader epoch is known; the responses of a real broker do not contain it} */
    boolean isEpochKnown() {
        return leaderEpoch >= 0;
    }

    @Override
    public String toString() {
        return topic + "-" + partition + " offsets " + baseOffset + " to " + lastOffset + " (" + producer
                + "), acknowledged by " + leader + (isEpochKnown() ? " in leader epoch " + leaderEpoch : "");
    }
}
