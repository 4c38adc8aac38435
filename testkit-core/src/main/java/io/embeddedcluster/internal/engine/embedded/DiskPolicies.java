package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.live.spill.MappedFiles;
import io.embeddedcluster.internal.journal.Log;

/** The sizes of the disks of brokers and quorum nodes. */
final class DiskPolicies {

    /** Users know the name of this logger. */
    private static final Log LOGGER = Log.of(EmbeddedNodes.class);

    /**
     * The share of the heap that the logs of all brokers may fill. The records themselves move into temporary files, but each batch
     * still needs about 40 bytes of the heap on each replica. Beyond the limit, producers get {@code KAFKA_STORAGE_ERROR} until
     * records are deleted.
     */
    @Limit("Kafka")
    private static final int HEAP_PERCENT = 40;

    /** The ensemble needs little space, and must go on if the disks of the brokers are full. */
    static final DiskPolicy OF_QUORUM = new DiskPolicy(DiskSpace.unlimited(), false);

    private DiskPolicies() {}

    // Reference kafka#logs-and-memory: If the logs exceed [their share of the heap](limits.md#kafka), a producer gets
    // KAFKA_STORAGE_ERROR until some records are deleted. A real broker stops when its disk is full.
    /** {@return the space that the brokers of one cluster share} */
    static DiskPolicy ofBrokers() {
        return new DiskPolicy(shareOfHeap(), true);
    }

    private static DiskSpace shareOfHeap() {
        return new DiskSpace(
                HeapShare.percent(HEAP_PERCENT),
                reason -> LOGGER.warn(
                        "the disks of the brokers are full: {}. Clients get KAFKA_STORAGE_ERROR now. Give the JVM a larger"
                                + " heap (-Xmx), write less or in larger batches, or set retention.bytes for the topics",
                        reason),
                MappedFiles.OF_JVM);
    }
}
