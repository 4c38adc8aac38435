package io.embeddedcluster.internal.judge.delivery;

import java.util.Locale;

/** The kinds of findings, the most serious first. The reference copies the comment of each. */
public enum FindingKind {
    /**
     * Some recorded requests or a part of a partition's log are not available to the testkit, so the check cannot give
     * a result.
     */
    INCOMPLETE_HISTORY,
    /** The application has done the work for a record more than once, for example shipped an order twice. */
    DOUBLED_EFFECT,
    /** The application has not done the work for a record, for example never shipped an order. */
    MISSING_EFFECT,
    /** The application has done work for a record of an aborted transaction. */
    ABORTED_EFFECT,
    /** The application has processed the records of one key in another order than the log has them. */
    REORDERED_EFFECT,
    /**
     * The check cannot determine which records have caused a piece of the application's work, so it cannot give a result.
     */
    UNMATCHED_EFFECT,
    /**
     * An acknowledged batch is not in the log. Kafka allows this with {@code acks=0} or {@code acks=1}, and after an unclean leader
     * election.
     */
    LOST_WRITE,
    /**
     * A batch was sent again, and the log has it twice. Kafka allows this if the producer is not idempotent, or if the application
     * itself has sent the batch again after an error.
     */
    DUPLICATE_BATCH,
    /**
     * The log has two batches of one producer in another order than the producer sent them. Kafka allows this if the producer is not
     * idempotent.
     */
    REORDERED_WRITE,
    /**
     * The producer and the log disagree about a transaction: one has it as committed, and the other as aborted. Kafka
     * allows this after an unclean leader election.
     */
    TORN_TRANSACTION,
    /** A consumer has received a batch that is not in the log. Kafka allows this after an unclean leader election. */
    UNCOMMITTED_READ,
    /**
     * A share group has received a record again that it had already accepted or rejected. Kafka allows this after a reset of the
     * group, and after an unclean leader election.
     */
    REDELIVERED_MESSAGE,
    /**
     * A share group has stopped delivering a record, because no member has accepted or rejected the record in any
     * delivery. Kafka allows this, so the check still passes.
     */
    ARCHIVED_RECORD,
    /**
     * A batch was refused or got no answer. It is not in the log, and the producer has not sent it again. With {@code retries=0}, a
     * change of the leader is enough to cause this. By default, a producer retries for two minutes. Kafka allows such a loss, so the
     * check still passes.
     */
    ABANDONED_WRITE,
    /**
     * A consumer has missed some records. Kafka allows this if the consumer itself has asked for a later offset, or if
     * it belongs to a share group.
     */
    SKIPPED_RECORDS,
    /**
     * A client has asked for the committed offset of a group, and got an older offset than the last commit. Kafka
     * allows this if the answer came from a broker that is no longer the group's coordinator. It also allows this after
     * an unclean leader election.
     */
    LOST_COMMIT,
    /**
     * A client has asked for the committed offset of a group, and got an offset from an aborted transaction. So the
     * client skips input records although their results were never committed. Kafka allows this after an unclean leader
     * election.
     */
    ABORTED_COMMIT,
    /**
     * A coordinator has accepted an offset commit from a consumer whose partition already belonged to another consumer. Kafka allows
     * this after an unclean leader election.
     */
    UNFENCED_COMMIT,
    /**
     * Two members of a group own a partition at the same time. Kafka allows this with the classic group protocol, in which the clients
     * assign the partitions.
     */
    TWO_OWNERS,
    /**
     * A consumer has received records of an aborted or open transaction as if they were committed. Kafka allows this with
     * {@code isolation.level=read_uncommitted}.
     */
    ABORTED_READ,
    /**
     * A consumer has received records that its group had received before, because their partition, or their lock in a
     * share group, has moved to another consumer. For example, a consumer loses its partitions if its work takes longer
     * than {@code max.poll.interval.ms}. Kafka allows this, so the check still passes.
     */
    REDELIVERED_RECORDS,
    /**
     * A client has committed a lower offset than its group had committed before. Kafka allows this, so the check still passes.
     */
    COMMIT_WENT_BACK,
    /**
     * Two producers have each written a record with the same key and value to one partition, so the record may be a
     * duplicate. Kafka allows this, so the check still passes.
     */
    REPEATED_RECORD,
    /**
     * A consumer has committed all records that it had fetched, and then left its group. If it had not processed them
     * yet, their work is lost. Correct consumers also commit and leave, so the check still passes. The finding appears
     * only in the report of a test that has failed.
     */
    LEFT_AFTER_COMMIT,
    /**
     * A member of a share group has rejected records. Correct members do this too, so the check still passes. The
     * finding appears only in the report of a test that has failed.
     */
    REJECTED_RECORDS,
    /**
     * The members of a group went through two rebalances in a row, because one member left and a new member then
     * joined, as in a restart. Kafka allows this, so the check still passes.
     */
    REPEATED_REBALANCE;

    /** {@return the name that users see, such as {@code lost-write}} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
