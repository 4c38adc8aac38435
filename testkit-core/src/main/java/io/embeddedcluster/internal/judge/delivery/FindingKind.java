package io.embeddedcluster.internal.judge.delivery;

import java.util.Locale;

/** The kinds of findings, the most serious first. The reference copies the first sentence of each. */
public enum FindingKind {
    /** The history or a log is incomplete, so there is no result. */
    INCOMPLETE_HISTORY,
    /** The application has had the same effect more than once. */
    DOUBLED_EFFECT,
    /** The application has had no effect for a record. */
    MISSING_EFFECT,
    /** The application has had an effect for a record of an aborted transaction. */
    ABORTED_EFFECT,
    /** The effects of one key have another order than their records. */
    REORDERED_EFFECT,
    /** An effect cannot be matched with exactly the records that it belongs to, so there is no result. */
    UNMATCHED_EFFECT,
    /** An acknowledged batch is not in the log; allowed with {@code acks=0} or {@code acks=1}, and after an unclean election. */
    LOST_WRITE,
    /** A batch was sent again, and the log has it twice; allowed without idempotence, and if the application has sent it again after an error. */
    DUPLICATE_BATCH,
    /** A batch is in the log before a batch that the same producer has sent earlier; allowed without idempotence. */
    REORDERED_WRITE,
    /** A transaction has ended otherwise than its producer was told; allowed after an unclean election. */
    TORN_TRANSACTION,
    /** A consumer has got a batch that is not in the log; allowed after an unclean election. */
    UNCOMMITTED_READ,
    /** A share group has got a record that it had accepted or rejected; allowed after a reset of the group, and after an unclean election. */
    REDELIVERED_MESSAGE,
    /** A share group has given up a record that no member has accepted or rejected in its deliveries; always allowed. */
    ARCHIVED_RECORD,
    /** A batch was refused or not answered, is not in the log, and was not sent again; always allowed. */
    ABANDONED_WRITE,
    /** A consumer has not got some records; allowed if the consumer itself has asked for a later offset, and in a share group. */
    SKIPPED_RECORDS,
    /** A coordinator has returned an offset that a later commit had replaced; allowed from a former coordinator, and after an unclean election. */
    LOST_COMMIT,
    /** A coordinator has returned an offset of an aborted transaction, whose output does not exist; allowed after an unclean election. */
    ABORTED_COMMIT,
    /** A coordinator has accepted a commit from a member that had lost the partition to another member; allowed after an unclean election. */
    UNFENCED_COMMIT,
    /** Two members of a group have a partition at the same time; allowed in a classic group, whose members choose the assignor. */
    TWO_OWNERS,
    /** A consumer has got records of an aborted or open transaction as valid; allowed with {@code isolation.level=read_uncommitted}. */
    ABORTED_READ,
    /**
     * A consumer has received records that its group had received before, because the partition or the lock of the records got a new owner;
     * always allowed.
     */
    REDELIVERED_RECORDS,
    /** A client has committed a lower offset than its group had; always allowed. */
    COMMIT_WENT_BACK,
    /** Two producers have written the same key and value; always allowed. */
    REPEATED_RECORD,
    /** A member has committed all that it had fetched and then left; correct members do this too, so only the report of a failed test shows it. */
    LEFT_AFTER_COMMIT,
    /** A member of a share group has rejected records; correct members do this too, so only the report of a failed test shows it. */
    REJECTED_RECORDS,
    /** A member has left and another one has joined, so the remaining members had to join twice; always allowed. */
    REPEATED_REBALANCE;

    /** {@return the name that users see, such as {@code lost-write}} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
