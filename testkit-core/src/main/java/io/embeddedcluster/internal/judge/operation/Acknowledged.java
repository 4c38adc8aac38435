package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;
import java.util.Locale;

/**
 * A member of a share group has said what must become of some records.
 *
 * @param lastOffset inclusive
 * @param leaderEpoch of the partition, as the broker knew it when it answered; -1 if unknown
 */
public record Acknowledged(
        Call call, Member member, PartitionId partition, long firstOffset, long lastOffset, Type type, int leaderEpoch)
        implements ShareOperation {
    /** The types in the order of their numbers in KIP-932. */
    public enum Type {
        /** The client has found no record at the offset. */
        SKIP,
        ACCEPT,
        RELEASE,
        REJECT,
        RENEW;

        /** {@return whether the group never gets the record again} */
        public boolean isFinal() {
            return this != RELEASE && this != RENEW;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** {@return this acknowledgement with its answer} */
    public Acknowledged answered(long micros, short errorCode, int epoch) {
        return new Acknowledged(
                call.answered(micros, errorCode), member, partition, firstOffset, lastOffset, type, epoch);
    }

    static Acknowledged read(Call call, OperationReader in) {
        return new Acknowledged(
                call, in.member(), in.partition(), in.number(), in.number(), Type.valueOf(in.text()), in.smallNumber());
    }

    @Override
    public void write(OperationWriter out) {
        out.member(member)
                .partition(partition)
                .number(firstOffset)
                .number(lastOffset)
                .text(type.name())
                .smallNumber(leaderEpoch);
    }

    @Override
    public Operation view() {
        return call.view("acknowledge", partition, records() + " type=" + type);
    }
}
