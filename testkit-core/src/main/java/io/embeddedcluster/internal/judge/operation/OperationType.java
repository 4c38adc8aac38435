package io.embeddedcluster.internal.judge.operation;

import java.util.List;
import java.util.function.BiFunction;

/**
 * A type of operation. The first byte of an encoded operation is the index of its type in {@link #ALL}.
 *
 * @param reader reads the components after the call
 */
record OperationType(Class<? extends KafkaOperation> type, BiFunction<Call, OperationReader, KafkaOperation> reader) {

    static final List<OperationType> ALL = List.of(
            new OperationType(Produced.class, Produced::read),
            new OperationType(Fetched.class, Fetched::read),
            new OperationType(Committed.class, Committed::read),
            new OperationType(OffsetRead.class, OffsetRead::read),
            new OperationType(Joined.class, Joined::read),
            new OperationType(Assigned.class, Assigned::read),
            new OperationType(Heartbeat.class, Heartbeat::read),
            new OperationType(Left.class, Left::read),
            new OperationType(Acquired.class, Acquired::read),
            new OperationType(Acknowledged.class, Acknowledged::read),
            new OperationType(GroupReset.class, GroupReset::read),
            new OperationType(TransactionEnded.class, TransactionEnded::read),
            new OperationType(QuorumOperation.class, QuorumOperation::read));

    static int indexOf(KafkaOperation operation) {
        int index = 0;
        while (!ALL.get(index).type().isInstance(operation)) {
            index++;
        }
        return index;
    }
}
