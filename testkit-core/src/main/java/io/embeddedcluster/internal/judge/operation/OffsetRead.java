package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/**
 * A coordinator has told a client the committed offset of a group.
 *
 * @param offset the offset; {@link #NONE} if the group has none
 * @param coordinatorEpoch the leader epoch of the group's coordinator, as the broker knew it when the request arrived; -1 if unknown
 */
public record OffsetRead(Call call, String group, PartitionId partition, long offset, int coordinatorEpoch)
        implements KafkaOperation {

    /** The group has no committed offset. */
    public static final long NONE = -1;

    static OffsetRead read(Call call, OperationReader in) {
        return new OffsetRead(call, in.name(), in.partition(), in.number(), in.smallNumber());
    }

    @Override
    public void write(OperationWriter out) {
        out.text(group).partition(partition).number(offset).smallNumber(coordinatorEpoch);
    }

    @Override
    public Operation view() {
        return call.view("read-offset", partition, "group=" + group + " offset=" + offset);
    }
}
