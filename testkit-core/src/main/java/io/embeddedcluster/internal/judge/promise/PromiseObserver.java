package io.embeddedcluster.internal.judge.promise;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.ClusterObserver;

/**
 * Receives the events of brokers and quorum nodes. It has one method for each kind of {@link PromiseEvent}. An observer overrides the
 * methods that it needs.
 *
 * <p>If an observer throws an exception, the test fails, but the node continues normally.
 *
 * <p>Threading: as for {@link ClusterObserver}. A slow observer slows the node down.
 */
public interface PromiseObserver extends ClusterObserver {

    @Override
    default void observe(NodeName node, ClusterEvent event) {
        if (event instanceof PromiseEvent promise) {
            promise.tell(this, node);
        }
    }

    /** A broker is about to acknowledge a batch. */
    default void recordsAcknowledged(NodeName node, RecordsAcknowledged event) {}

    /** A broker deletes the oldest records of a partition because of retention. */
    default void recordsDeleted(NodeName node, RecordsDeleted event) {}

    /** A broker has compacted a partition. */
    default void recordsCompacted(NodeName node, RecordsCompacted event) {}

    /** A broker has learned that a client has asked for the deletion of a topic. */
    default void topicDeletionAsked(NodeName node, TopicDeletionAsked event) {}

    /** A controller has elected a leader that may lack acknowledged records. */
    default void uncleanLeaderElected(NodeName node, UncleanLeaderElected event) {}

    /** A quorum node is about to answer a client. */
    default void zxidAcknowledged(NodeName node, ZxidAcknowledged event) {}

    /** A term has begun on a quorum node. */
    default void termStarted(NodeName node, TermStarted event) {}

    /** A quorum node has applied an entry of its log, and has not answered the client yet. */
    default void entryApplied(NodeName node, EntryApplied event) {}
}
