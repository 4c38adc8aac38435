package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.group.ConsumerOffsets;
import io.embeddedcluster.rocketmq.internal.group.Members;
import io.embeddedcluster.rocketmq.internal.node.BrokerNode;
import io.embeddedcluster.rocketmq.internal.store.MessageStore;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The messages of one topic at one master.
 *
 * @param lags for each group that reads the topic or has committed an offset of it, the messages from its offsets on
 */
record Backlog(String topic, long storedCount, Map<String, Long> lags) {

    /** {@return the backlogs of all topics of the application} Threading: the event loop of the node. */
    static List<Backlog> ofTopics(BrokerNode node) {
        return node.broker().topics().all().stream()
                .filter(topic -> !SystemTopics.isOfBroker(topic.name()))
                .map(topic -> of(node, topic))
                .toList();
    }

    /** The members of a broadcasting group keep their offsets themselves, so the broker does not know their lag. */
    private static Backlog of(BrokerNode node, TopicConfig topic) {
        MessageStore store = node.broker().store();
        Members members = node.groups().members();
        ConsumerOffsets offsets = node.groups().offsets();
        List<QueueName> queues = IntStream.range(0, Math.max(topic.readQueueCount(), topic.writeQueueCount()))
                .mapToObj(id -> new QueueName(topic.name(), id))
                .toList();
        Stream<String> subscribed = members.groups().stream()
                .filter(group -> !members.isBroadcasting(group)
                        && members.subscriptions(group).containsKey(topic.name()));
        Map<String, Long> lags = new HashMap<>();
        Stream.concat(subscribed, offsets.groupsOf(topic.name()).stream())
                .forEach(group -> lags.put(
                        group,
                        queues.stream()
                                .mapToLong(queue -> Math.max(
                                        0,
                                        store.maxOffset(queue)
                                                - Math.max(store.minOffset(queue), offsets.find(group, queue))))
                                .sum()));
        return new Backlog(
                topic.name(), queues.stream().mapToLong(store::maxOffset).sum(), lags);
    }

    /** {@return the counts of one topic at several masters} */
    static MessageCounts sum(List<Backlog> parts) {
        Map<String, Long> lags = new HashMap<>();
        parts.forEach(part -> part.lags().forEach((group, lag) -> lags.merge(group, lag, Long::sum)));
        return new MessageCounts(
                parts.stream().mapToLong(Backlog::storedCount).sum(),
                lags.values().stream().mapToLong(Long::longValue).max().orElse(0));
    }
}
