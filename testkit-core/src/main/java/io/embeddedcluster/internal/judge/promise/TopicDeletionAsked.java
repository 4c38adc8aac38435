package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;

/**
 * A client has asked for the deletion of a topic, so its records may be lost. Each broker reports this event, and repeats it whenever the
 * metadata changes, until the topic is deleted.
 *
 * @param topicId the id of the topic in Kafka's text format
 */
public record TopicDeletionAsked(String topicId) implements PromiseEvent {

    @Override
    public void tell(PromiseObserver observer, NodeName node) {
        observer.topicDeletionAsked(node, this);
    }
}
