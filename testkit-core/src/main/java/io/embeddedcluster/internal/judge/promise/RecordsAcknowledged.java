package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * A broker is about to send the acknowledgement of a batch. There is no such event for acks=0.
 *
 * @param topic the name of the topic
 * @param partition the number of the partition
 * @param topicId the id of the topic in Kafka's text format; all zeros if the broker no longer knows the topic
 * @param leaderEpoch the leader epoch of the acknowledgement; for a retried batch, it can be higher than the epoch of the batch itself
 * @param baseOffset the offset of the first record
 * @param lastOffset the offset of the last record; inclusive
 * @param producerId the id of the idempotent producer, or -1
 * @param producerEpoch the epoch of the producer, or -1
 * @param baseSequence the sequence number of the first record, or -1
 * @param acks the setting of the producer: 1, or -1 for all in-sync replicas
 * @param seen replaces the leader epoch of a real broker
 */
public record RecordsAcknowledged(
        String topic,
        int partition,
        String topicId,
        int leaderEpoch,
        long baseOffset,
        long lastOffset,
        long producerId,
        short producerEpoch,
        int baseSequence,
        short acks,
        SeenOnWire seen)
        implements PromiseEvent {

    @Override
    public void tell(PromiseObserver observer, NodeName node) {
        observer.recordsAcknowledged(node, this);
    }
}
