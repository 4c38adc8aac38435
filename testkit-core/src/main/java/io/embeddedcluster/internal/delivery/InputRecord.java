package io.embeddedcluster.internal.delivery;

/**
 * A record that should have an effect if it is valid.
 *
 * @param key the key as text
 * @param batchIndex the index of its batch in the log
 */
record InputRecord(LeaderLog log, int batchIndex, long offset, String key) {

    LeaderLog.Fate fate() {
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
