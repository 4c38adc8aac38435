package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.BatchFate;
import org.jspecify.annotations.Nullable;

/**
 * A record that should have an effect if it is valid.
 *
 * @param key the key as text; null if the record has no key
 * @param contents a checksum of the key and the value; the same for copies of a record
 * @param batchIndex the index of its batch in the log
 */
record InputRecord(
        LeaderLog log,
        int batchIndex,
        long offset,
        @Nullable String key,
        int contents) {

    BatchFate fate() {
        return log.fate(batchIndex);
    }

    /** {@return whether consumers can read the record, and should process it} */
    boolean isDue() {
        return fate().isValid() && log.isCommitted(offset);
    }

    @Override
    public String toString() {
        return "offset " + offset + " of " + log.partition();
    }
}
