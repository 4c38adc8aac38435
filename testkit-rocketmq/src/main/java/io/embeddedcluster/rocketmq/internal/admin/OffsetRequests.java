package io.embeddedcluster.rocketmq.internal.admin;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.broker.Traffic;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shows the offsets of topics and consumer groups, and resets the latter. The records have the names of the protocol's JSON. */
public record OffsetRequests(Broker broker, Groups groups) {
    private static final Duration RATE_PERIOD = Duration.ofMinutes(1);

    // Reference rocketmq#mqadmin: offsets | `consumerProgress`, `resetOffsetByTime`
    /** Adds the handlers. */
    public void addTo(Handlers handlers) {
        handlers.answer(RequestCode.GET_TOPIC_STATS_INFO, request -> ofTopic(request.field("topic")));
        handlers.answer(RequestCode.GET_CONSUME_STATS, this::ofGroup);
        handlers.answer(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, this::reset);
    }

    private Frame ofTopic(String name) {
        TopicConfig topic = existing(name, "topic[" + name + "] not exist");
        return table(
                queues(name, Math.max(topic.readQueueCount(), topic.writeQueueCount())),
                this::range,
                ",\"topicPutTps\":" + broker.traffic().rate(Traffic.Counter.ofSends(name)::equals, RATE_PERIOD));
    }

    private Range range(QueueName queue) {
        long end = broker.maxOffset(queue);
        return new Range(
                broker.store().minOffset(queue),
                end,
                end == 0 ? 0 : broker.store().storeMillis(queue, end - 1));
    }

    private Frame ofGroup(Frame request) {
        String group = request.field("consumerGroup");
        List<String> topics = topicsOf(group, request);
        List<QueueName> queues = broker.topics().all().stream()
                .filter(topic -> topics.contains(topic.name()))
                .flatMap(topic -> queues(topic.name(), topic.readQueueCount()).stream())
                .toList();
        double rate = broker.traffic()
                .rate(counter -> counter.group().equals(group) && topics.contains(counter.topic()), RATE_PERIOD);
        return table(queues, queue -> progress(group, queue), ",\"consumeTps\":" + rate);
    }

    /** Without a list of topics, a group with members shows only topics that it still reads. */
    private List<String> topicsOf(String group, Frame request) {
        if (!request.field("topicList", "").isBlank()) {
            return List.of(request.field("topicList").split(";"));
        }
        String asked = request.field("topic", "");
        Set<String> subscribed = groups.members().subscriptions(group).keySet();
        List<String> topics = asked.isBlank() ? groups.offsets().topicsOf(group) : List.of(asked);
        return topics.stream()
                .filter(topic -> subscribed.isEmpty() || subscribed.contains(topic))
                .toList();
    }

    private Progress progress(String group, QueueName queue) {
        long committed = Math.max(0, groups.offsets().find(group, queue));
        return new Progress(
                broker.maxOffset(queue),
                committed,
                Math.max(committed, groups.offsets().pulled(group, queue)),
                Math.max(0, broker.store().storeMillis(queue, committed - 1)));
    }

    // Reference rocketmq#mqadmin: A reset of offsets can take 20 s to reach a consumer.
    /** As in RocketMQ 5, {@code isForce} does not count, and a consumer learns the new offset at the end of a pull. */
    private Frame reset(Frame request) {
        String name = request.field("topic");
        String group = request.field("group");
        if (!broker.replication().isMaster()) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "Can not reset offset in slave broker");
        }
        TopicConfig topic = existing(name, "Topic " + name + " does not exist");
        if (!groups.configs().exists(group)) {
            throw new RequestException(ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, "Group " + group + " does not exist");
        }
        int queueId = request.intField("queueId", -1);
        List<QueueName> queues =
                queueId < 0 ? queues(name, topic.readQueueCount()) : List.of(new QueueName(name, queueId));
        if (queues.isEmpty()) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "No queues to reset.");
        }
        long offset = queueId < 0 ? -1 : request.longField("offset", -1);
        long millis = request.longField("timestamp");
        queues.forEach(queue -> groups.offsets().reset(group, queue, target(queue, offset, millis)));
        return table(queues, queue -> groups.offsets().find(group, queue), "");
    }

    private long target(QueueName queue, long offset, long millis) {
        Range range = range(queue);
        if (offset == -1) {
            return millis < 0 ? range.maxOffset() : broker.firstOffset(queue, stored -> stored >= millis);
        }
        if (offset < range.minOffset() || offset > range.maxOffset() + 1) {
            throw new RequestException(
                    ResponseCode.SYSTEM_ERROR,
                    "Target offset " + offset + " not in consume queue range [" + range.minOffset() + "-"
                            + range.maxOffset() + "]");
        }
        return offset;
    }

    private TopicConfig existing(String name, String complaint) {
        return Optional.ofNullable(broker.topics().find(name))
                .orElseThrow(() -> new RequestException(ResponseCode.TOPIC_NOT_EXIST, complaint));
    }

    private static List<QueueName> queues(String topic, int count) {
        return IntStream.range(0, count)
                .mapToObj(id -> new QueueName(topic, id))
                .toList();
    }

    /** The keys of this table are objects, which JSON does not allow. */
    private Frame table(List<QueueName> queues, Function<QueueName, Object> value, String furtherMembers) {
        String rows = queues.stream()
                .map(queue -> Json.text(Json.write(new Key(broker.group(), queue.id(), queue.topic()))) + ":"
                        + Json.text(Json.write(value.apply(queue))))
                .collect(Collectors.joining(","));
        return Frame.success()
                .withBody(StandardCharsets.UTF_8.encode("{\"offsetTable\":{" + rows + "}" + furtherMembers + "}"));
    }

    record Key(String brokerName, int queueId, String topic) {}

    record Range(long minOffset, long maxOffset, long lastUpdateTimestamp) {}

    record Progress(long brokerOffset, long consumerOffset, long pullOffset, long lastTimestamp) {}
}
