package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * A term of the ensemble has begun on a quorum node.
 *
 * @param lastZxid the last transaction before the term
 * @param term the number of the term
 */
public record TermStarted(long lastZxid, long term) implements PromiseEvent {

    @Override
    public void tell(PromiseObserver observer, NodeName node) {
        observer.termStarted(node, this);
    }
}
