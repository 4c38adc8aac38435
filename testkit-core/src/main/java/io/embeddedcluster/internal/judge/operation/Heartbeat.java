package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;
import java.util.List;

/**
 * A member of a group with the consumer protocol (KIP-848) or the streams protocol (KIP-1071) has sent a heartbeat.
 *
 * @param namesPartitions whether the heartbeat says which partitions the member has; if not, they have not changed
 * @param owned these partitions
 */
public record Heartbeat(Call call, Member member, boolean namesPartitions, List<PartitionId> owned)
        implements KafkaOperation {

    /** Copies the list. */
    public Heartbeat {
        owned = List.copyOf(owned);
    }

    static Heartbeat read(Call call, OperationReader in) {
        return new Heartbeat(call, in.member(), in.flag(), in.partitions());
    }

    @Override
    public void write(OperationWriter out) {
        out.member(member).flag(namesPartitions).partitions(owned);
    }

    @Override
    public Operation view() {
        return call.view(
                "heartbeat",
                member.group(),
                "member=" + member.id() + (namesPartitions ? " partitions=" + PartitionId.list(owned) : ""));
    }
}
