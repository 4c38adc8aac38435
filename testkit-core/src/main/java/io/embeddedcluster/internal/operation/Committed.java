package io.embeddedcluster.internal.operation;

import io.embeddedcluster.history.Operation;

/**
 * A client has committed an offset of a group.
 *
 * @param producer the producer in whose transaction the offset is; {@link ProducerEpoch#NONE} if it is in no transaction
 */
public record Committed(Call call, String group, PartitionId partition, long offset, ProducerEpoch producer)
        implements KafkaOperation {

    /** {@return this commit with its answer} */
    public Committed answered(long micros, short errorCode) {
        return new Committed(call.answered(micros, errorCode), group, partition, offset, producer);
    }

    /** {@return whether the offset counts only if a transaction is committed} */
    public boolean isTransactional() {
        return producer.isIdempotent();
    }

    static Committed read(Call call, OperationReader in) {
        return new Committed(call, in.text(), in.partition(), in.number(), in.producer());
    }

    @Override
    public void write(OperationWriter out) {
        out.text(group).partition(partition).number(offset).producer(producer);
    }

    @Override
    public Operation view() {
        return call.view("commit", partition, "group=" + group + " offset=" + offset);
    }
}
