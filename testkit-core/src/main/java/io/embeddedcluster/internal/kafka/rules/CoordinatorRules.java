package io.embeddedcluster.internal.kafka.rules;

/**
 * The decisions of coordinators on which Kafka's guarantees for consumer groups and transactions depend. Each has its own method, so that a
 * simulation or a planted bug can break it.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-98+-+Exactly+Once+Delivery+and+Transactional+Messaging KIP-98: Exactly Once Delivery and Transactional Messaging
 */
public class CoordinatorRules extends StreamsRules {

    /** Creates Kafka's rules. */
    public CoordinatorRules() {}

    /** {@return whether an answer waits until the log is committed: the next coordinator may not know uncommitted changes} */
    public boolean awaitCommit() {
        return true;
    }

    // ----------------------------------------------------------------------------------------------- groups

    /** {@return the new generation after a rebalance} */
    public int nextGeneration(int before) {
        return before + 1;
    }

    /** {@return whether a member is removed when its session times out} */
    public boolean mustExpel(boolean isWaitingForAnswer) {
        return !isWaitingForAnswer;
    }

    /** {@return whether a partition may be assigned to a member: not while another member still has to release it (KIP-848)} */
    public boolean isFree(boolean isHeld) {
        return !isHeld;
    }

    /** {@return whether a member may commit offsets: a former member may not, because others may have its partitions now} */
    public boolean mayCommit(boolean isMember, boolean isOfPresentGeneration) {
        return isMember && isOfPresentGeneration;
    }

    /** {@return whether the offsets of an ended transaction are valid} */
    public boolean doOffsetsCount(boolean isTransactionCommitted) {
        return isTransactionCommitted;
    }

    /** {@return whether a consumer must retry a fetch of offsets that an open transaction may change (KIP-447)} */
    public boolean holdBackPendingOffsets() {
        return true;
    }

    /** {@return whether a new coordinator restores the offsets of open transactions} */
    public boolean rememberOffsetsOfOpenTransactions() {
        return true;
    }

    // ----------------------------------------------------------------------------------------- transactions

    /** {@return whether the producer epoch rises when a producer takes over a transactional id, and after each transaction} */
    public boolean raiseProducerEpoch() {
        return true;
    }

    /** {@return whether a producer is fenced, so that it can no longer change its transaction} */
    public boolean isFenced(short epoch, short presentEpoch) {
        return epoch != presentEpoch;
    }

    /** {@return whether the markers of a transaction say that it is committed} */
    public boolean writesCommitMarkers(boolean isTransactionCommitted) {
        return isTransactionCommitted;
    }

    /**
     * {@return whether a new coordinator writes the markers of an ending transaction, because the former coordinator may not have written
     * them}
     */
    public boolean mustWriteMarkers(boolean isEnding) {
        return isEnding;
    }
}
