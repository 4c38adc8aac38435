package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.TransactionSnapshot;
import java.util.Optional;

/** Turns the engine's answers about transactions into the public types. Threading: any thread but an event loop. */
final class TransactionViews {

    private final Cluster cluster;
    private final KafkaEngine engine;

    TransactionViews(Cluster cluster, KafkaEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    Broker coordinatorOf(String transactionalId) {
        engine.requireOpen(EngineCapability.TRANSACTIONS, "the coordinator of transaction " + transactionalId);
        return cluster.broker(engine.transactions()
                .coordinatorOf(transactionalId)
                .orElseThrow(() -> cluster.failure("no broker coordinates the transactional id " + transactionalId)));
    }

    TransactionView one(String transactionalId) {
        engine.requireOpen(EngineCapability.TRANSACTIONS, "transaction " + transactionalId);
        return find(transactionalId).orElseThrow(() -> cluster.failure(absence(transactionalId)));
    }

    /** {@return a message that no broker coordinates the transactional id, with the ids that brokers coordinate now} */
    String absence(String transactionalId) {
        return "there is no transaction " + transactionalId + " that a broker coordinates now (expected: one of "
                + engine.transactions().ids() + ")";
    }

    Optional<TransactionView> find(String transactionalId) {
        engine.require(EngineCapability.TRANSACTIONS, "transaction " + transactionalId);
        return engine.transactions().transaction(transactionalId).map(this::view);
    }

    private TransactionView view(TransactionSnapshot transaction) {
        return new TransactionView(
                transaction.transactionalId(),
                cluster.broker(transaction.coordinator()),
                transaction.state(),
                transaction.producerId(),
                transaction.producerEpoch(),
                transaction.timeout(),
                transaction.partitions(),
                transaction.since());
    }
}
