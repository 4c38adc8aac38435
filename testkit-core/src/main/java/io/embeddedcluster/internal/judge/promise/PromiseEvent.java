package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterEvent;

/** A broker or a quorum node has promised something to a client, or did something that affects earlier promises. */
public sealed interface PromiseEvent extends ClusterEvent
        permits EntryApplied,
                RecordsAcknowledged,
                RecordsCompacted,
                RecordsDeleted,
                TermStarted,
                TopicDeletionAsked,
                UncleanLeaderElected,
                ZxidAcknowledged {

    /** Calls the method of the observer for this event. */
    void tell(PromiseObserver observer, NodeName node);
}
