package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;
import java.util.List;

/**
 * A broker has answered a consumer's fetch of a partition.
 *
 * @param offset the offset that the consumer has asked for
 * @param firstOffset the base offset of the first batch, which may begin earlier; {@code offset} if there is no batch
 * @param endOffset the end of the last batch, exclusive; {@code offset} if there is no batch
 * @param lastEpoch the leader epoch of the last batch
 * @param aborted the transactions that the answer calls aborted
 */
public record Fetched(
        Call call,
        PartitionId partition,
        boolean isReadCommitted,
        long offset,
        long firstOffset,
        long endOffset,
        int lastEpoch,
        List<AbortedStart> aborted)
        implements KafkaOperation {

    /** {@return whether the answer has a batch} */
    public boolean hasRecords() {
        return endOffset > offset;
    }

    /** {@return whether the answer has the record at this offset} */
    public boolean delivers(long recordOffset) {
        return Math.max(offset, firstOffset) <= recordOffset && recordOffset < endOffset;
    }

    /** Copies the list. */
    public Fetched {
        aborted = List.copyOf(aborted);
    }

    static Fetched read(Call call, OperationReader in) {
        return new Fetched(
                call, in.partition(), in.flag(), in.number(), in.number(), in.number(), in.smallNumber(), in.aborted());
    }

    @Override
    public void write(OperationWriter out) {
        out.partition(partition)
                .flag(isReadCommitted)
                .number(offset)
                .number(firstOffset)
                .number(endOffset)
                .smallNumber(lastEpoch)
                .aborted(aborted);
    }

    @Override
    public Operation view() {
        return call.view(
                "fetch",
                partition,
                "offset=" + offset + " end=" + endOffset + " isolation="
                        + (isReadCommitted ? "read_committed" : "read_uncommitted"));
    }
}
