package io.embeddedcluster.check;

import io.embeddedcluster.internal.text.Shown;

/**
 * One broken promise.
 *
 * <p>Of a partition: {@code lost-write} (an acknowledged batch is missing at its offset, and no unclean election explains it),
 * {@code duplicate-batch} (the log contains the same idempotent batch twice), {@code diverged-replica} (two replicas differ below both high
 * watermarks), {@code falling-leader-epoch} (a batch has a lower leader epoch than the batch before it), {@code damaged-log} (the bytes in
 * a log are not those that were written).
 *
 * <p>Of a topic: {@code vanished-topic} (a topic with acknowledged batches is gone, although no client deleted it).
 *
 * <p>Of the traffic of a test: {@code lost-record} (the consumer has never read an acknowledged record, or the log has lost it afterwards),
 * {@code doubled-record} (the log has a record more than once), {@code reordered-record} (a record came after a later record of its key, or in
 * another partition), {@code failed-record} (the producer has given up a record), {@code unsafe-producer} (a partition has got another leader,
 * and the configs of the producer leave the checked promise to chance).
 *
 * <p>Of an ensemble: {@code lost-write} (an answered write is missing), {@code lagging-node} (a node serves clients, but does not catch up
 * with the other nodes), {@code diverged-node} (two nodes have applied the same writes, but differ), {@code unknown-session} (a node still
 * has a session that has ended at the leader), {@code orphaned-ephemeral} (an ephemeral znode still exists after the end of its session).
 *
 * <p>Of Redis servers: {@code lost-write} (a write is missing although Redis keeps such a write), {@code two-masters} (two replicas won the same
 * slot in the same epoch), {@code diverged-replica} (a replica has caught up with its master, but has other data).
 *
 * <p>Of the testkit itself: {@code defect} (a node failed because of an exception in the testkit).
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
