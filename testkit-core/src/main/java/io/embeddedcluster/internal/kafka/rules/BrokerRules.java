package io.embeddedcluster.internal.kafka.rules;

import java.util.List;

/**
 * The decisions of brokers on which Kafka's guarantees depend.
 *
 * <p>This class has Kafka's decisions. A simulation or a planted bug overrides a method, and a check must then find the broken guarantee.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/kafka+Detailed+Replication+Design+V3 Kafka replication design
 */
public class BrokerRules {

    /** {@return the decisions of group and transaction coordinators} */
    public CoordinatorRules coordinators() {
        return new CoordinatorRules();
    }

    /** {@return the decisions about the records of share groups} */
    public ShareRules shares() {
        return new ShareRules();
    }

    // ---------------------------------------------------------------------------------------------- a leader

    /**
     * Returns whether a follower's log has diverged from the leader's log (KIP-595). This is the case if the leader does not know the
     * follower's last epoch, or if the epoch ends earlier in the leader's log.
     *
     * @param lastEpoch the leader epoch of the follower's last record
     * @param fetchOffset the end of the follower's log; exclusive
     * @param ownEpoch the leader's largest epoch that is not later than {@code lastEpoch}
     * @param ownEndOffset the end of that epoch in the leader's log; exclusive
     */
    public boolean hasDiverged(int lastEpoch, long fetchOffset, int ownEpoch, long ownEndOffset) {
        return ownEpoch < lastEpoch || ownEndOffset < fetchOffset;
    }

    /**
     * Returns whether the high watermark waits for a follower.
     *
     * @param isInSync whether it is in the maximal ISR
     * @param isJoining whether it has caught up and is about to be proposed for the ISR
     */
    public boolean holdsBackHighWatermark(boolean isInSync, boolean isJoining) {
        return isInSync || isJoining;
    }

    /** {@return the ISR to wait for while a change is not confirmed: the larger one, because either may be in force} */
    public List<Integer> maximalIsr(List<Integer> committed, List<Integer> proposed) {
        return proposed.size() > committed.size() ? proposed : committed;
    }

    /**
     * Returns whether a follower may join the ISR.
     *
     * @param endOffset the end of its log; exclusive
     * @param epochStartOffset the start of the leader's epoch; a follower that has not reached it may lack committed records
     */
    public boolean mayJoinIsr(long endOffset, long highWatermark, long epochStartOffset) {
        return endOffset >= highWatermark && endOffset >= epochStartOffset;
    }

    /** {@return whether too few replicas are in sync for acks=all} */
    public boolean isUnderMinIsr(int isrSize, int minInsyncReplicas) {
        return isrSize < minInsyncReplicas;
    }

    /** {@return whether the high watermark must not rise, because a replica outside the ISR may be elected (KIP-966)} */
    public boolean freezesHighWatermark(boolean hasEligibleReplicas) {
        return hasEligibleReplicas;
    }

    /** {@return the offset from which a consumer's fetch is read} */
    public long readableStart(long fetchOffset, long readableEnd) {
        return fetchOffset;
    }

    /** {@return the end of the records that consumers can read; exclusive} */
    public long readableEnd(long highWatermark, long logEndOffset) {
        return highWatermark;
    }

    /** {@return the end of the records that read-committed consumers can read; exclusive} */
    public long stableEnd(long lastStableOffset, long highWatermark) {
        return lastStableOffset;
    }

    /** {@return whether the answer to a read-committed consumer names the aborted transactions among its records} */
    public boolean namesAbortedTransactions(boolean hasAny) {
        return hasAny;
    }

    /**
     * Returns whether a record belongs to the transaction that its producer has open in a partition.
     *
     * @param isOfItsEpoch whether the record has the producer epoch in which the transaction began. With version 2 of transactions, the
     *     producer continues in the next epoch while the transaction's marker is still on its way
     */
    public boolean isInTransaction(boolean isOpen, boolean isOfItsEpoch) {
        return isOpen && isOfItsEpoch;
    }

    // -------------------------------------------------------------------------------------------- a follower

    /** {@return a follower's high watermark after a fetch} */
    public long highWatermarkAfterFetch(long own, long leaders, long logEndOffset) {
        return Math.min(leaders, logEndOffset);
    }

    /** {@return the high watermark with which a replica begins: the stored one, but at most the end of its log} */
    public long highWatermarkAtStart(long checkpointed, long logEndOffset) {
        return Math.min(checkpointed, logEndOffset);
    }

    /**
     * Returns whether a broker received a leadership before its restart.
     *
     * @param stateZxid the zxid of the election
     * @param brokerEpoch the zxid of the broker's registration
     */
    public boolean isFromBeforeRestart(long stateZxid, long brokerEpoch) {
        return stateZxid < brokerEpoch;
    }

    // ------------------------------------------------------------------------------------------- the controller

    /** {@return whether a replica outside the ISR may be elected, by {@code unclean.leader.election.enable}} */
    public boolean mayElectOutsideIsr(boolean isUncleanAllowed) {
        return isUncleanAllowed;
    }

    /** {@return the new leader epoch of an election} */
    public int nextLeaderEpoch(int before) {
        return before + 1;
    }

    /**
     * Returns whether a member of the ISR may have lost records.
     *
     * @param intactSince the broker epoch since which each shutdown of the broker was clean
     * @param intactWhenInSync the same value at the time when the broker joined the ISR
     */
    public boolean mayHaveLostRecords(long intactSince, long intactWhenInSync) {
        return intactSince > intactWhenInSync;
    }

    /**
     * Returns whether a replica that has left the ISR may still be elected. It has all committed records, because the high watermark does
     * not rise while there is such a replica (KIP-966).
     *
     * @param mayHaveLostRecords whether a shutdown of the broker was not clean
     */
    public boolean staysEligible(boolean mayHaveLostRecords) {
        return !mayHaveLostRecords;
    }

    /** {@return the version that {@code /controller_epoch} must have when this controller writes} */
    public int controllerEpochVersion(int ofTerm) {
        return ofTerm;
    }

    // --------------------------------------------------------------------------------------------- znodes, logs

    /** {@return the version that a partition's state must have when its leader writes} */
    public int stateVersion(int known) {
        return known;
    }

    /**
     * Returns whether a batch of an idempotent producer may be appended.
     *
     * @param follows whether its first sequence follows the last known sequence, or is 0 in a new epoch
     */
    public boolean isInSequence(boolean follows) {
        return follows;
    }

    /**
     * Returns whether a batch is a duplicate, whose producer gets the offset that the batch already has.
     *
     * @param isRemembered whether it is one of the last five batches of its producer
     */
    public boolean isDuplicate(boolean isRemembered) {
        return isRemembered;
    }

    /** {@return the end of the records that retention and compaction may delete; exclusive} */
    public long releasableEnd(long highWatermark, long logEndOffset) {
        return highWatermark;
    }

    /** {@return whether followers remember the producers of fetched batches, in case they become the leader} */
    public boolean rememberProducersOfFetchedBatches() {
        return true;
    }
}
