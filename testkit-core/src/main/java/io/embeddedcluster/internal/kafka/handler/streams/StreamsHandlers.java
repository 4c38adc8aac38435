package io.embeddedcluster.internal.kafka.handler.streams;

import io.embeddedcluster.internal.kafka.controller.TopicAutoCreator;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsGroups;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;

// Reference kafka#answers: Our brokers lack API 93, which describes the topology of a streams group.
/**
 * The handlers of requests about streams groups, with the parts of the broker that they need.
 *
 * @param groups the coordinator of groups on this broker
 * @param streams the kind of group that the shards of this coordinator have got
 * @param topicCreator creates the internal topics of applications
 */
public record StreamsHandlers(
        CoordinatorRuntime<GroupShard> groups, StreamsGroups streams, TopicAutoCreator topicCreator)
        implements HandlerGroup {
    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        dispatcher.register(new StreamsGroupHeartbeatHandler(groups, streams, topicCreator));
        dispatcher.register(new StreamsGroupDescribeHandler(groups, streams));
    }
}
