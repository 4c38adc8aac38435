package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.kafka.TransactionFaults;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;

/** Disturbs the producer of one transactional id. */
record KafkaTransactionFaults(KafkaEngine engine, ActiveFaults active, String id) implements TransactionFaults {

    private CoordinatorFaults coordinator() {
        active.require(EngineCapability.COORDINATOR_FAULTS, "a fault of transactional id " + id);
        return engine.coordinatorFaults();
    }

    @Override
    public void timeOut() {
        if (!tryToTimeOut()) {
            throw new IllegalStateException("transactional id " + id
                    + " has no open transaction (expected: a producer that has sent a record in its transaction)");
        }
    }

    /** {@return whether a transaction was open} */
    boolean tryToTimeOut() {
        boolean wasOpen = coordinator().timeOut(id);
        if (wasOpen) {
            engine.record("transaction-time-out", "transactionalId=" + id);
        }
        return wasOpen;
    }

    @Override
    public void fence() {
        if (!tryToFence()) {
            throw new IllegalStateException("transactional id " + id
                    + " has no producer or no coordinator (expected: a producer that has called initTransactions)");
        }
    }

    /** {@return whether the id had a producer} */
    boolean tryToFence() {
        boolean isFenced = coordinator().fence(id);
        if (isFenced) {
            engine.record("producer-fence", "transactionalId=" + id);
        }
        return isFenced;
    }
}
