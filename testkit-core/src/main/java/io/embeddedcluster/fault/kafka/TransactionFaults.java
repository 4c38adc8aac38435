package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.ClusterFaults;

/** Disturbs the producer of one transactional id at its coordinator. Threading: as {@link ClusterFaults}. */
public interface TransactionFaults {

    /**
     * Aborts the open transaction at once, as if it had lasted longer than {@code transaction.timeout.ms}.
     *
     * @throws IllegalStateException if no transaction is open
     */
    void timeOut();

    /**
     * Fences the producer, as if another producer had started with the same transactional id. An open transaction is aborted.
     *
     * @throws IllegalStateException if no producer has used the id
     */
    void fence();
}
