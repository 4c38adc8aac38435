package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * A broker deletes the oldest records of a partition because of retention.
 *
 * @param topicId the id of the topic in Kafka's text format
 * @param partition the number of the partition
 * @param beforeOffset the new log start offset
 */
public record RecordsDeleted(String topicId, int partition, long beforeOffset) implements PromiseEvent {

    @Override
    public void tell(PromiseObserver observer, NodeName node) {
        observer.recordsDeleted(node, this);
    }
}
