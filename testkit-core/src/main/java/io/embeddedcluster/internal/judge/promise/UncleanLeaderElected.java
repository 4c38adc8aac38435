package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * The controller has elected a leader from outside the ISR, because the topic allows this. Acknowledged records that this leader lacks are
 * lost. The controller also reports the event if it does not know whether the election succeeded, because the answer of the ensemble was
 * lost.
 *
 * @param topicId the id of the topic in Kafka's text format
 * @param partition the number of the partition
 * @param leaderEpoch the leader epoch that begins with the election
 */
public record UncleanLeaderElected(String topicId, int partition, int leaderEpoch) implements PromiseEvent {

    @Override
    public void tell(PromiseObserver observer, NodeName node) {
        observer.uncleanLeaderElected(node, this);
    }
}
