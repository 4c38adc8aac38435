package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/** A producer has asked to commit or to abort its transaction. */
public record TransactionEnded(Call call, String transactionalId, ProducerEpoch producer, boolean isCommit)
        implements KafkaOperation {

    static TransactionEnded read(Call call, OperationReader in) {
        return new TransactionEnded(call, in.text(), in.producer(), in.flag());
    }

    @Override
    public void write(OperationWriter out) {
        out.text(transactionalId).producer(producer).flag(isCommit);
    }

    @Override
    public Operation view() {
        return call.view("end-transaction", transactionalId, "result=" + (isCommit ? "commit" : "abort"));
    }
}
