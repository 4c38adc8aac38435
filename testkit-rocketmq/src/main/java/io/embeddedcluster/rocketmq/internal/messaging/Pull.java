package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Traffic;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.group.Subscription;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a consumer asks of one queue.
 *
 * @param filter by which the broker selects the messages
 */
record Pull(
        Exchange exchange,
        String group,
        QueueName queue,
        long offset,
        int mostMessages,
        TagFilter filter,
        Groups groups) {

    private static final int MOST_MESSAGES = 32;
    private static final int MOST_BYTES = 256 << 10;
    private static final int MOST_EXAMINED = 800;

    /** Answers with what the queue has now. */
    void answer(Broker broker) {
        long maxOffset = broker.maxOffset(queue);
        Long reset = groups.offsets().takeReset(group, queue);
        if (reset != null) {
            answer(ResponseCode.PULL_OFFSET_MOVED, "OFFSET_RESET", reset, maxOffset, List.of());
        } else if (offset >= 0 && offset < maxOffset) {
            deliver(broker, maxOffset);
        } else if (!broker.replication().isMaster()) {
            // The broker has become a slave while the pull waited. A slave corrects no offset.
            answer(ResponseCode.PULL_RETRY_IMMEDIATELY, "OFFSET_FOUND_NULL", offset, maxOffset, List.of());
        } else if (offset == maxOffset) {
            answer(
                    ResponseCode.PULL_NOT_FOUND,
                    maxOffset == 0 ? "NO_MESSAGE_IN_QUEUE" : "OFFSET_OVERFLOW_ONE",
                    offset,
                    maxOffset,
                    List.of());
        } else {
            String status = offset < 0 ? "OFFSET_TOO_SMALL" : "OFFSET_OVERFLOW_BADLY";
            answer(
                    ResponseCode.PULL_OFFSET_MOVED,
                    maxOffset == 0 ? "NO_MESSAGE_IN_QUEUE" : status,
                    offset < 0 ? 0 : maxOffset,
                    maxOffset,
                    List.of());
        }
    }

    private void deliver(Broker broker, long maxOffset) {
        List<StoredMessage> found = new ArrayList<>();
        List<ByteBuffer> records = new ArrayList<>();
        long sizeBytes = 0;
        long next = offset;
        int most = Math.max(1, Math.min(mostMessages, MOST_MESSAGES));
        long endOffset = Math.min(maxOffset, offset + Math.max(MOST_EXAMINED, mostMessages));
        for (; next < endOffset && found.size() < most; next++) {
            StoredMessage stored = broker.store().message(queue, next);
            ByteBuffer record = broker.store().read(stored.logOffset(), 0);
            if (!found.isEmpty() && sizeBytes + record.remaining() > MOST_BYTES) {
                break;
            }
            if (filter.passesBroker(tag(stored))) {
                found.add(stored);
                records.add(record);
                sizeBytes += record.remaining();
            }
        }
        report(broker, next, found);
        if (found.isEmpty()) {
            answer(ResponseCode.PULL_RETRY_IMMEDIATELY, "NO_MATCHED_MESSAGE", next, maxOffset, records);
        } else {
            broker.traffic().add(new Traffic.Counter(queue.topic(), group), found.size());
            exchange.whenAnswered(code ->
                    broker.tell(new BrokerEvent.Delivered(exchange.client().address(), group, found)));
            answer(ResponseCode.SUCCESS, "FOUND", next, maxOffset, records);
        }
    }

    private static String tag(StoredMessage stored) {
        return stored.message().property(MessageProperties.TAG);
    }

    /** Reports which messages before an offset the consumer gets. The client filters the found messages again, by its own subscription. */
    void report(Broker broker, long endOffset, List<StoredMessage> found) {
        Map<Client, TagFilter> filters = new LinkedHashMap<>();
        Map<Client, List<Subscription>> subscriptions = groups.members().subscriptionsOfMembers(group);
        subscriptions.forEach((member, all) -> all.stream()
                .filter(subscription -> subscription.topic().equals(queue.topic()))
                .forEach(subscription -> filters.put(member, TagFilter.of(subscription))));
        TagFilter own = filters.getOrDefault(exchange.client(), filter);
        List<Long> taken = found.stream()
                .filter(stored -> own.passesClient(tag(stored)))
                .map(StoredMessage::queueOffset)
                .toList();
        broker.tell(new BrokerEvent.Pulled(
                group,
                queue,
                offset,
                taken,
                LongStream.range(offset, endOffset)
                        .boxed()
                        .filter(each -> !taken.contains(each))
                        .toList(),
                Stream.concat(Stream.of(filter), filters.values().stream())
                        .map(TagFilter::toString)
                        .collect(Collectors.toCollection(TreeSet::new)),
                !filters.isEmpty() && filters.size() < subscriptions.size()));
    }

    private void answer(ResponseCode code, String status, long nextOffset, long maxOffset, List<ByteBuffer> records) {
        groups.offsets().notePull(group, queue, nextOffset);
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("nextBeginOffset", Long.toString(nextOffset));
        fields.put("maxOffset", Long.toString(maxOffset));
        List.of("minOffset", "suggestWhichBrokerId", "topicSysFlag", "groupSysFlag")
                .forEach(name -> fields.put(name, "0"));
        exchange.answer(Messaging.response(code, status, fields, Buffers.joined(records.toArray(ByteBuffer[]::new))));
    }
}
