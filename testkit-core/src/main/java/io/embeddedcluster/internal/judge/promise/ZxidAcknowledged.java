package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * A quorum node is about to answer a request that has passed its log.
 *
 * @param zxid the last transaction that the answer depends on
 */
public record ZxidAcknowledged(long zxid) implements PromiseEvent {

    @Override
    public void tell(PromiseObserver observer, NodeName node) {
        observer.zxidAcknowledged(node, this);
    }
}
