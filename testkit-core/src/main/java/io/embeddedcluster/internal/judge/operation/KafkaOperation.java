package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/** One part of a request to a broker or a quorum node, with its answer. A request about several partitions has an operation for each partition. */
public sealed interface KafkaOperation
        permits Produced,
                Fetched,
                Committed,
                OffsetRead,
                Joined,
                Assigned,
                Heartbeat,
                Left,
                ShareOperation,
                GroupReset,
                TransactionEnded,
                Effect,
                QuorumOperation {

    /** {@return when the request came, and how it was answered} */
    Call call();

    /** {@return the operation as users see it} */
    Operation view();

    /** Writes the components after the call. */
    void write(OperationWriter out);
}
