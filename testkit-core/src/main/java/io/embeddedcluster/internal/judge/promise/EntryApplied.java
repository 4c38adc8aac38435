package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * A quorum node has applied an entry of its log.
 *
 * <p>Each kind of server has its own type of this event, with the entry and the state. An observer may read the state only during the call,
 * because the state changes afterwards.
 */
public non-sealed interface EntryApplied extends PromiseEvent {

    /** {@return the last transaction of the state after this entry} */
    long zxid();

    @Override
    default void tell(PromiseObserver observer, NodeName node) {
        observer.entryApplied(node, this);
    }
}
