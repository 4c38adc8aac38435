package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * A broker has compacted the log of a partition. Before the given offset, the log has only the newest record of each key.
 *
 * @param topicId the id of the topic in Kafka's text format
 * @param partition the number of the partition
 * @param beforeOffset the end of the compacted part; exclusive
 */
public record RecordsCompacted(String topicId, int partition, long beforeOffset) implements PromiseEvent {

    @Override
    public void tell(PromiseObserver observer, NodeName node) {
        observer.recordsCompacted(node, this);
    }
}
