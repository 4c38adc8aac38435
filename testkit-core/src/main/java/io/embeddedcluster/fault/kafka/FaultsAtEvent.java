package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.history.JournalEntry;

/** The faults of a cluster, given to the test at the moment when an event has happened. */
public interface FaultsAtEvent extends Faults {

    /** {@return the journal entry of the event} */
    JournalEntry event();

    /**
     * Returns the broker that was elected as the leader of a partition or as the controller.
     *
     * @throws IllegalStateException if the event is not the election of a broker
     */
    FaultTarget newLeader();
}
