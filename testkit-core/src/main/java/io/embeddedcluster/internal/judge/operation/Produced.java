package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/**
 * A producer has sent a batch.
 *
 * @param acks 0, 1, or {@link #ACKS_ALL}
 * @param offset the offset at which the leader has appended the batch, now or at an earlier attempt; {@link #NOT_APPENDED} if it has not
 * @param leaderEpoch the epoch of this leader
 */
public record Produced(Call call, PartitionId partition, SentBatch batch, int acks, long offset, int leaderEpoch)
        implements KafkaOperation {

    /** The producer waits for all in-sync replicas. */
    public static final int ACKS_ALL = -1;

    /** The batch has no offset. */
    public static final long NOT_APPENDED = -1;

    /** {@return this batch, at its place in the log of the leader} */
    public Produced appendedAt(long baseOffset, int epoch) {
        return new Produced(call, partition, batch, acks, baseOffset, epoch);
    }

    /** {@return this batch with its answer} */
    public Produced answered(long micros, short errorCode) {
        return new Produced(call.answered(micros, errorCode), partition, batch, acks, offset, leaderEpoch);
    }

    /** {@return the value of the producer's config {@code acks}} */
    public String acksText() {
        return acks == ACKS_ALL ? "all" : Integer.toString(acks);
    }

    static Produced read(Call call, OperationReader in) {
        return new Produced(call, in.partition(), in.batch(), in.smallNumber(), in.number(), in.smallNumber());
    }

    @Override
    public void write(OperationWriter out) {
        out.partition(partition).batch(batch).smallNumber(acks).number(offset).smallNumber(leaderEpoch);
    }

    @Override
    public Operation view() {
        return call.view(
                "produce",
                partition,
                "records=" + batch.recordCount() + (offset == NOT_APPENDED ? "" : " offset=" + offset) + " acks="
                        + acksText());
    }
}
