package io.embeddedcluster.check;

import io.embeddedcluster.internal.text.Shown;

/**
 * One broken promise.
 *
 * <p>Of a partition: {@code lost-write} (a Kafka batch was acknowledged but is missing at its offset, and no unclean
 * election explains the loss), {@code duplicate-batch} (the log contains the same batch of an idempotent producer
 * twice), {@code diverged-replica} (two replicas of a partition have different records at an offset that is below the
 * high watermarks of both replicas), {@code falling-leader-epoch} (a batch has a lower leader epoch than the batch
 * before it), {@code damaged-log} (the bytes in a log differ from the bytes that were written).
 *
 * <p>Of a topic: {@code vanished-topic} (a topic with acknowledged batches is gone, although no client deleted it).
 *
 * <p>Of the traffic of a test: {@code lost-record} (a record of the testkit's background traffic was acknowledged, but
 * the consumer has never read it, or the log has lost it afterwards), {@code doubled-record} (the log has a record of
 * the testkit's background traffic more than once), {@code reordered-record} (a record of the testkit's background
 * traffic was read after a later record with the same key, or is in another partition than the earlier records with
 * this key), {@code failed-record} (the producer of the testkit's background traffic has given up sending a record),
 * {@code unsafe-producer} (a partition has changed its leader, and the producer has a config such as acks=1, with which
 * such a change can lose, double or reorder records. The records of the testkit's background traffic were unharmed only
 * by luck).
 *
 * <p>Of an ensemble: {@code lost-write} (a write that ZooKeeper has confirmed is missing), {@code lagging-node} (a
 * ZooKeeper server serves clients, but does not catch up with the other servers), {@code diverged-node} (two ZooKeeper
 * servers have applied the same writes, but have different data), {@code unknown-session} (a ZooKeeper server still has
 * a session that ZooKeeper's leader has already ended), {@code orphaned-ephemeral} (an ephemeral znode still exists
 * after the end of its session).
 *
 * <p>Of Redis servers: {@code lost-write} (a Redis write is missing, although a sync to the disk or WAIT had guaranteed it),
 * {@code two-masters} (two Redis replicas have won the election for the same slot in the same epoch), {@code diverged-replica} (a
 * Redis replica has caught up with its master, but has different data).
 *
 * <p>Of the testkit itself: {@code defect} (a node failed because of an exception in the testkit itself, not in your
 * application).
 *
 * @param name the broken promise, for example {@code lost-write}
 * @param story what the check saw, with the partition, offsets and nodes involved
 */
public record Anomaly(String name, String story) {

    /** The story loses its secrets, and each control character except line breaks. */
    public Anomaly {
        story = Shown.text(story);
    }

    @Override
    public String toString() {
        return name + ": " + story;
    }
}
