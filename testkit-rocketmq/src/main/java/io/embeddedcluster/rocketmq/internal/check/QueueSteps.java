package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueEvent.Kind;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.event.ClientEvent;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns the events of brokers into the steps of messages, with which a test compares its effects. A topic counts as one queue. Threading: any thread. */
public final class QueueSteps implements ClusterObserver {

    private final Layout layout;
    private final QueueLog log;
    private final Set<String> topics = new TreeSet<>();

    /** The sends that have no answer yet, by the broker's ids of their messages. */
    private final Map<String, QueueEvent> unanswered = new HashMap<>();

    /** The deliveries by their queue offsets, until the consumer group commits a higher offset. */
    private final Map<Lane, NavigableMap<Long, QueueEvent>> uncommitted = new HashMap<>();

    /** Makes steps that go into this log while it is on. */
    public QueueSteps(Layout layout, QueueLog log) {
        this.layout = layout;
        this.log = log;
    }

    /** {@return the topics that have got a message} */
    public synchronized Set<String> topics() {
        return Set.copyOf(topics);
    }

    @Override
    public void observe(NodeName node, ClusterEvent event) {
        if (log.isOn()) {
            record(node, event);
        } else if (event instanceof BrokerEvent.Accepted send) {
            send.messages().forEach(stored -> log.skipSend(stored.message().realTopic()));
        }
    }

    private synchronized void record(NodeName node, ClusterEvent event) {
        if (event instanceof BrokerEvent.Accepted send) {
            send.messages().forEach(stored -> accept(node, send, stored));
        } else if (event instanceof BrokerEvent.Receipted receipt) {
            receipt.messages()
                    .forEach(stored -> answer(
                            stored.offsetId(),
                            receipt.code() == ResponseCode.SUCCESS.number() ? Answer.SENT : Answer.LOST));
        } else if (event instanceof BrokerEvent.TransactionEnded end
                && end.outcome() == BrokerEvent.Outcome.COMMITTED) {
            log.add(sent(node, end.half(), "", Answer.UNASKED));
        } else if (event instanceof BrokerEvent.Delivered delivery) {
            delivery.messages().forEach(stored -> deliver(node, delivery, stored));
        } else if (event instanceof ClientEvent.Committed commit) {
            Map<Long, QueueEvent> finished = deliveries(
                            node, commit.consumerGroup(), new QueueName(commit.topic(), commit.queueId()))
                    .headMap(commit.offset());
            finished.values()
                    .forEach(each -> log.add(new QueueEvent(
                            Kind.ACKNOWLEDGED,
                            each.queue(),
                            each.id(),
                            Map.of(),
                            each.group(),
                            each.client(),
                            Answer.UNASKED,
                            log.tick())));
            finished.clear();
        }
    }

    private void accept(NodeName master, BrokerEvent.Accepted send, StoredMessage stored) {
        String topic = stored.message().realTopic();
        if (MessageKey.of(stored).isOfConsumer()) {
            sendBack(stored);
        }
        if (!topic.startsWith(SystemTopics.RETRY_PREFIX)
                && !stored.message().topic().equals(SystemTopics.HALF)) {
            QueueEvent step = sent(master, stored, send.client(), Answer.WAITING);
            unanswered.put(stored.offsetId(), step);
            log.begin(stored.offsetId(), List.of(step));
            if (send.isOneWay()) {
                answer(stored.offsetId(), Answer.UNASKED);
            }
        }
    }

    /** The offset of the group moves on, although the consumer has not finished the message. */
    private void sendBack(StoredMessage stored) {
        String topic = stored.message().realTopic();
        String group = topic.substring(topic.indexOf('%', 1) + 1);
        String id = MessageKey.idOf(stored);
        uncommitted.forEach((lane, deliveries) -> deliveries
                .values()
                .removeIf(each -> each.id().equals(id) && each.group().equals(group)));
        skip(
                stored.message().property(MessageProperties.RETRY_TOPIC),
                id,
                group,
                "a consumer of group " + group + " has sent it back, and the broker has put it into " + topic);
    }

    private QueueEvent sent(NodeName master, StoredMessage stored, String client, Answer answer) {
        Message message = stored.message();
        topics.add(message.realTopic());
        return new QueueEvent(
                Kind.SENT,
                message.realTopic(),
                MessageKey.idOf(stored),
                MessageText.fields(message),
                lane(master, stored),
                client,
                answer,
                log.tick());
    }

    /** A message keeps its order among the messages with its keys, or else in its queue. A delayed message keeps no order. */
    private String lane(NodeName master, StoredMessage stored) {
        Message message = stored.message().topic().equals(SystemTopics.HALF)
                ? stored.message().released()
                : stored.message();
        if (SystemTopics.holdsBack(message.topic())) {
            return MessageKey.idOf(stored);
        }
        String keys = message.property(MessageText.KEYS);
        return keys.isEmpty()
                ? "queue " + message.queueId() + " of " + message.topic() + " on " + layout.groupOf(master)
                : message.topic() + " with the key " + RecordText.quoted(keys);
    }

    private void answer(String offsetId, Answer answer) {
        QueueEvent step = unanswered.remove(offsetId);
        if (step != null) {
            log.end(offsetId, List.of(step.with(step.client(), answer)));
        }
    }

    private void deliver(NodeName master, BrokerEvent.Delivered delivery, StoredMessage stored) {
        Message message = stored.message();
        String topic = message.topic().startsWith(SystemTopics.RETRY_PREFIX)
                ? message.property(MessageProperties.RETRY_TOPIC)
                : message.topic();
        QueueEvent step = new QueueEvent(
                Kind.DELIVERED,
                topic,
                MessageKey.idOf(stored),
                Map.of(),
                delivery.consumerGroup(),
                delivery.client(),
                Answer.SENT,
                log.tick());
        log.add(step);
        deliveries(master, delivery.consumerGroup(), QueueName.of(message)).put(stored.queueOffset(), step);
    }

    private NavigableMap<Long, QueueEvent> deliveries(NodeName master, String consumerGroup, QueueName queue) {
        return uncommitted.computeIfAbsent(
                new Lane(consumerGroup, layout.groupOf(master), queue), first -> new TreeMap<>());
    }

    void remove(String topic, String id, String reason) {
        add(Kind.REMOVED, topic, id, "", reason);
    }

    void skip(String topic, String id, String group, String story) {
        add(Kind.SKIPPED, topic, id, group, story);
    }

    private void add(Kind kind, String topic, String id, String group, String reason) {
        log.add(new QueueEvent(
                kind, topic, id, Map.of(QueueEvent.REASON, reason), group, "", Answer.UNASKED, log.tick()));
    }
}
