package io.embeddedcluster.internal.kafka.coordinator.transaction;

/** Why a transaction ends. */
enum Ending {
    COMMIT("its producer has committed it"),
    ABORT("its producer has aborted it"),
    NEW_PRODUCER("a producer has initialized its transactional id"),
    TIMEOUT("it has lasted longer than transaction.timeout.ms");

    final String reason;

    Ending(String reason) {
        this.reason = reason;
    }
}
