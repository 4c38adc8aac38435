package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/**
 * A client has committed an offset of a group.
 *
 * @param producer the producer in whose transaction the offset is; {@link ProducerEpoch#NONE} if it is in no transaction
 * @param memberId the member that commits; empty if the client is no member
 * @param generation the generation or the member epoch that the request names; negative if the client is no member
 * @param coordinatorEpoch the leader epoch of the group's coordinator, as the broker knew it when it answered; -1 if unknown
 */
public record Committed(
        Call call,
        String group,
        PartitionId partition,
        long offset,
        ProducerEpoch producer,
        String memberId,
        int generation,
        int coordinatorEpoch)
        implements KafkaOperation {

    /** {@return this commit with its answer} */
    public Committed answered(long micros, short errorCode, int epoch) {
        return new Committed(
                call.answered(micros, errorCode), group, partition, offset, producer, memberId, generation, epoch);
    }

    /** {@return whether the offset counts only if a transaction is committed} */
    public boolean isTransactional() {
        return producer.isIdempotent();
    }

    static Committed read(Call call, OperationReader in) {
        return new Committed(
                call,
                in.name(),
                in.partition(),
                in.number(),
                in.producer(),
                in.name(),
                in.smallNumber(),
                in.smallNumber());
    }

    @Override
    public void write(OperationWriter out) {
        out.text(group)
                .partition(partition)
                .number(offset)
                .producer(producer)
                .text(memberId)
                .smallNumber(generation)
                .smallNumber(coordinatorEpoch);
    }

    @Override
    public Operation view() {
        return call.view("commit", partition, "group=" + group + " offset=" + offset);
    }
}
