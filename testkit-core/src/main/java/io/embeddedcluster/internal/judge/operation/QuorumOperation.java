package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;

/**
 * A ZooKeeper client has sent a request to a quorum node. The client of the call is the session. The call has no error, because its errors are
 * Kafka's.
 *
 * @param path the first znode that the request names; may be empty
 */
public record QuorumOperation(
        Call call, String function, String path, String detail, Outcome outcome, QuorumPosition position)
        implements KafkaOperation {

    static QuorumOperation read(Call call, OperationReader in) {
        return new QuorumOperation(
                call, in.text(), in.text(), in.text(), Outcome.valueOf(in.text()), QuorumPosition.read(in));
    }

    @Override
    public void write(OperationWriter out) {
        position.write(out.text(function).text(path).text(detail).text(outcome.name()));
    }

    @Override
    public Operation view() {
        return new Operation(
                call.client(),
                call.sender().node(),
                function,
                path,
                detail,
                outcome,
                call.beginMicros(),
                call.lastMicros());
    }
}
