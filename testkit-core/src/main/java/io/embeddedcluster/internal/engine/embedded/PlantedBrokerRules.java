package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;

/** Kafka's rules for brokers, except for the decisions that a planted bug changes. */
final class PlantedBrokerRules extends BrokerRules {

    private final PlantedBugs bugs;

    PlantedBrokerRules(PlantedBugs bugs) {
        this.bugs = bugs;
    }

    @Override
    public CoordinatorRules coordinators() {
        return new PlantedCoordinatorRules(bugs);
    }

    @Override
    public boolean hasDiverged(int lastEpoch, long fetchOffset, int ownEpoch, long ownEndOffset) {
        return super.hasDiverged(lastEpoch, fetchOffset, ownEpoch, ownEndOffset)
                && !bugs.fires(BrokerBug.KEEPS_DIVERGED_RECORDS);
    }

    @Override
    public boolean holdsBackHighWatermark(boolean isInSync, boolean isJoining) {
        return super.holdsBackHighWatermark(isInSync, isJoining)
                && !bugs.fires(BrokerBug.ACKNOWLEDGES_BEFORE_REPLICATION);
    }

    @Override
    public boolean isUnderMinIsr(int isrSize, int minInsyncReplicas) {
        return super.isUnderMinIsr(isrSize, minInsyncReplicas) && !bugs.fires(BrokerBug.IGNORES_MIN_INSYNC_REPLICAS);
    }

    @Override
    public boolean freezesHighWatermark(boolean hasEligibleReplicas) {
        return super.freezesHighWatermark(hasEligibleReplicas) && !bugs.fires(BrokerBug.IGNORES_MIN_INSYNC_REPLICAS);
    }

    @Override
    public long readableStart(long fetchOffset, long readableEnd) {
        long start = super.readableStart(fetchOffset, readableEnd);
        return start + 1 < readableEnd && bugs.fires(BrokerBug.SKIPS_RECORDS) ? start + 1 : start;
    }

    @Override
    public long readableEnd(long highWatermark, long logEndOffset) {
        long end = super.readableEnd(highWatermark, logEndOffset);
        return end < logEndOffset && bugs.fires(BrokerBug.SHOWS_UNREPLICATED_RECORDS) ? logEndOffset : end;
    }

    @Override
    public long stableEnd(long lastStableOffset, long highWatermark) {
        long end = super.stableEnd(lastStableOffset, highWatermark);
        return end < highWatermark && bugs.fires(BrokerBug.SHOWS_OPEN_TRANSACTIONS) ? highWatermark : end;
    }

    @Override
    public boolean namesAbortedTransactions(boolean hasAny) {
        return super.namesAbortedTransactions(hasAny) && !bugs.fires(BrokerBug.SHOWS_ABORTED_RECORDS);
    }

    @Override
    public boolean mayElectOutsideIsr(boolean isUncleanAllowed) {
        return super.mayElectOutsideIsr(isUncleanAllowed) || bugs.fires(BrokerBug.ELECTS_OUTSIDE_ISR);
    }

    @Override
    public boolean staysEligible(boolean mayHaveLostRecords) {
        return super.staysEligible(mayHaveLostRecords) || bugs.fires(BrokerBug.ELECTS_AFTER_POWER_LOSS);
    }

    /** A repeated batch does not follow the last sequence either. */
    @Override
    public boolean isInSequence(boolean follows) {
        return super.isInSequence(follows)
                || bugs.fires(BrokerBug.APPENDS_OUT_OF_ORDER)
                || bugs.fires(BrokerBug.APPENDS_DUPLICATES);
    }

    @Override
    public boolean isDuplicate(boolean isRemembered) {
        return super.isDuplicate(isRemembered) && !bugs.fires(BrokerBug.APPENDS_DUPLICATES);
    }

    @Override
    public boolean rememberProducersOfFetchedBatches() {
        return !bugs.fires(BrokerBug.FORGETS_PRODUCERS_AT_FAILOVER);
    }
}
