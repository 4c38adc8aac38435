package io.embeddedcluster.rocketmq.internal.event;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import java.util.Map;

/** Something that has passed between a node and a client. */
public sealed interface ClientEvent extends ClusterEvent {

    /**
     * A request has passed the edge, or a fault answers it.
     *
     * @param key differs from the keys of all other requests
     * @param fields of the request's header
     */
    record Asked(Object key, EdgeRequest request, Map<String, String> fields, boolean isOneWay)
            implements ClientEvent {}

    /** The answer to a request has passed the edge, and leaves the node. */
    record Answered(Object key, EdgeRequest request, Frame response) implements ClientEvent {}

    /** A broker has stored the queue offset of the next message that a consumer group needs. */
    record Committed(String consumerGroup, String topic, int queueId, long offset) implements ClientEvent {}
}
