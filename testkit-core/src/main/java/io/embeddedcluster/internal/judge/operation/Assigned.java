package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;
import java.util.List;

/**
 * A coordinator has told a member all of its partitions.
 *
 * @param generation the generation of a classic group, or else the member epoch
 * @param isClassic whether a member has made the assignment, and not the coordinator (KIP-848)
 */
public record Assigned(Call call, Member member, int generation, boolean isClassic, List<PartitionId> partitions)
        implements KafkaOperation {

    /** Copies the list. */
    public Assigned {
        partitions = List.copyOf(partitions);
    }

    static Assigned read(Call call, OperationReader in) {
        return new Assigned(call, in.member(), in.smallNumber(), in.flag(), in.partitions());
    }

    @Override
    public void write(OperationWriter out) {
        out.member(member).smallNumber(generation).flag(isClassic).partitions(partitions);
    }

    @Override
    public Operation view() {
        return call.view(
                "assign", member.group(), "generation=" + generation + " partitions=" + PartitionId.list(partitions));
    }
}
