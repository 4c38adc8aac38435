package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;

/** Kafka's rules for coordinators, except for the decisions that a planted bug changes. */
final class PlantedCoordinatorRules extends CoordinatorRules {

    private final PlantedBugs bugs;

    PlantedCoordinatorRules(PlantedBugs bugs) {
        this.bugs = bugs;
    }

    @Override
    public boolean awaitCommit() {
        return !bugs.fires(BrokerBug.ACKNOWLEDGES_COMMITS_BEFORE_REPLICATION);
    }

    @Override
    public boolean isFree(boolean isHeld) {
        return super.isFree(isHeld) || bugs.fires(BrokerBug.ASSIGNS_HELD_PARTITIONS);
    }

    @Override
    public boolean mayCommit(boolean isMember, boolean isOfPresentGeneration) {
        return super.mayCommit(isMember, isOfPresentGeneration)
                || bugs.fires(BrokerBug.ACCEPTS_COMMITS_OF_FORMER_OWNERS);
    }

    @Override
    public boolean doOffsetsCount(boolean isTransactionCommitted) {
        return super.doOffsetsCount(isTransactionCommitted) || bugs.fires(BrokerBug.KEEPS_ABORTED_OFFSETS);
    }

    @Override
    public boolean isFenced(short epoch, short presentEpoch) {
        return super.isFenced(epoch, presentEpoch) && !bugs.fires(BrokerBug.IGNORES_PRODUCER_FENCING);
    }

    @Override
    public boolean writesCommitMarkers(boolean isTransactionCommitted) {
        return super.writesCommitMarkers(isTransactionCommitted)
                ? !bugs.fires(BrokerBug.ABORTS_COMMITTED_TRANSACTIONS)
                : bugs.fires(BrokerBug.COMMITS_ABORTED_TRANSACTIONS);
    }
}
