package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.journal.Log;

/** Writes the reason of the first refusal of one limit into the log and the journal. */
final class HeapWarning {

    private static final Log LOGGER = Log.of(HeapWarning.class);

    private final Host host;
    private boolean hasWarned;

    HeapWarning(Host host) {
        this.host = host;
    }

    void warnOnce(String reason) {
        if (!hasWarned) {
            hasWarned = true;
            host.journal().record("quorum-remark", reason);
            LOGGER.warn("{}: {}", host.name(), reason);
        }
    }
}
