package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * Disturbs the disk that the test has selected with {@link ClusterFaults#disk}; a sync is an {@code fsync}, which makes
 * written data durable. Threading: as {@link ClusterFaults}.
 *
 * <p>A broker syncs a segment when the segment ends, and when {@code flush.messages} or {@code flush.ms} require it. A quorum node syncs
 * before each answer.
 */
public interface DiskFaults extends Triggered<DiskFaults> {

    /** Makes all writes fail, so that brokers answer with KAFKA_STORAGE_ERROR. Existing data can still be read. */
    Fault full();

    /**
     * Makes syncs fail, so that the data does not become durable. A broker then stops, as a Kafka broker does if its log directory fails. A
     * quorum node stops serving until it is killed and started again, because ZooKeeper's server ends itself in this case.
     */
    Fault syncFails();

    /**
     * Reports syncs as successful, although the data does not become durable. After a power loss, the disk is as it was when this fault
     * began.
     */
    Fault syncLies();

    /**
     * Makes each sync take longer.
     *
     * @param time how much longer; more than zero
     */
    Fault syncTakes(Duration time);

    /**
     * Makes a later power loss leave a half-written (torn) write: the disk keeps the oldest of the unsynced writes, and
     * only the beginning of the next write. Without this fault, a power loss removes all data that was not synced.
     */
    Fault tears();

    /** Makes the next read from the disk fail, which stops the node. The node cannot start again until the fault is closed. */
    Fault readFails();

    /**
     * Flips one bit in the data that the broker writes for a topic, so that the checksum of the records is wrong. Consumers fail at these
     * records, and followers refuse them. If the broker starts after a crash, it finds the damage and fetches the records from the leader
     * again.
     *
     * @param topic not empty
     */
    Fault flipsBit(String topic);

    /**
     * Makes the disk write the data of a topic to the wrong place: the data overwrites earlier records, and its proper place has only zeros. If
     * the broker starts after a crash, it cuts its log
     * before the zeros. It does not notice that the earlier records are lost, and neither does Kafka.
     *
     * @param topic not empty
     */
    Fault misdirects(String topic);

    /** Kills the node when it is about to write to its disk, so the write does not happen. The node stays down until the test starts it. */
    Fault crashAtWrite();

    /**
     * Kills the node when it is about to sync written data to its disk, so the sync does not happen. The data is written but not durable, and
     * perhaps the node has not yet answered the client.
     */
    Fault crashBeforeSync();

    /** Kills the node after a sync, before the node can report that the data is durable. */
    Fault crashAfterSync();
}
