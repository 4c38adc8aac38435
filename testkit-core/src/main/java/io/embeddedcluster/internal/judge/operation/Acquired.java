package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/**
 * A leader has sent records to a member of a share group, and has locked them for this member.
 *
 * @param lastOffset inclusive
 * @param leaderEpoch of the partition, as the broker knew it when the request arrived
 */
public record Acquired(
        Call call,
        Member member,
        PartitionId partition,
        long firstOffset,
        long lastOffset,
        int deliveryCount,
        int leaderEpoch)
        implements ShareOperation {
    static Acquired read(Call call, OperationReader in) {
        return new Acquired(
                call, in.member(), in.partition(), in.number(), in.number(), in.smallNumber(), in.smallNumber());
    }

    @Override
    public void write(OperationWriter out) {
        out.member(member)
                .partition(partition)
                .number(firstOffset)
                .number(lastOffset)
                .smallNumber(deliveryCount)
                .smallNumber(leaderEpoch);
    }

    @Override
    public Operation view() {
        return call.view("acquire", partition, records() + " delivery=" + deliveryCount);
    }
}
