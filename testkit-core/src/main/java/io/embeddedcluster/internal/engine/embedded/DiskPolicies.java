package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.journal.Log;

/** The sizes of the disks of brokers and quorum nodes. */
final class DiskPolicies {

    /** Users know the name of this logger. */
    private static final Log LOGGER = Log.of(EmbeddedNodes.class);

    /** The share of the heap that the records of all brokers may take. The test and requests in flight need the rest. */
    private static final double SHARE_OF_HEAP = 0.5;

    /** The ensemble needs little space, and must go on if the disks of the brokers are full. */
    static final DiskPolicy OF_QUORUM = new DiskPolicy(DiskSpace.unlimited(), false);

    private DiskPolicies() {}

    /** {@return the space that the brokers of one cluster share} */
    static DiskPolicy ofBrokers() {
        return new DiskPolicy(shareOfHeap(), true);
    }

    private static DiskSpace shareOfHeap() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return new DiskSpace(
                (long) (heapBytes * SHARE_OF_HEAP),
                () -> LOGGER.warn(
                        "the disks of the brokers are full: their data is in the heap of this JVM, which has {} MB."
                                + " Clients get KAFKA_STORAGE_ERROR now. Give the JVM a larger heap (-Xmx), write less, or set"
                                + " retention.bytes for the topics",
                        heapBytes >> 20));
    }
}
