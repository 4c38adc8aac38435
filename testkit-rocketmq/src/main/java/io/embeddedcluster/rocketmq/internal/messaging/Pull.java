package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Traffic;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.group.Subscription;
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
        MessageFilter filter,
        Groups groups) {

    private static final int MOST_MESSAGES = 32;
    private static final int MOST_BYTES = 256 << 10;
    private static final int MOST_EXAMINED = 800;

    /** Answers with what the queue has now. */
    void answer(Broker broker) {
        long maxOffset = broker.maxOffset(queue);
        long minOffset = broker.store().minOffset(queue);
        Long reset = groups.offsets().takeReset(group, queue);
        if (reset != null) {
            answer(broker, ResponseCode.PULL_OFFSET_MOVED, "OFFSET_RESET", reset, List.of());
        } else if (offset >= minOffset && offset < maxOffset) {
            deliver(broker, maxOffset);
        } else if (!broker.replication().isMaster() && broker.setup().layout().hasController()) {
            // The broker has become a slave while the pull waited. A slave corrects no offset.
            answer(broker, ResponseCode.PULL_RETRY_IMMEDIATELY, "OFFSET_FOUND_NULL", offset, List.of());
        } else if (offset == maxOffset) {
            answer(
                    broker,
                    ResponseCode.PULL_NOT_FOUND,
                    maxOffset == 0 ? "NO_MESSAGE_IN_QUEUE" : "OFFSET_OVERFLOW_ONE",
                    offset,
                    List.of());
        } else {
            long nearest = offset < minOffset ? minOffset : maxOffset;
            String status = offset < minOffset ? "OFFSET_TOO_SMALL" : "OFFSET_OVERFLOW_BADLY";
            answer(
                    broker,
                    ResponseCode.PULL_OFFSET_MOVED,
                    maxOffset == 0 ? "NO_MESSAGE_IN_QUEUE" : status,
                    broker.replication().isMaster() ? nearest : offset,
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
            if (filter.passesBroker(stored.message())) {
                found.add(stored);
                records.add(record);
                sizeBytes += record.remaining();
            }
        }
        report(broker, next, found);
        if (found.isEmpty()) {
            answer(broker, ResponseCode.PULL_RETRY_IMMEDIATELY, "NO_MATCHED_MESSAGE", next, records);
        } else {
            broker.traffic().add(new Traffic.Counter(queue.topic(), group), found.size());
            exchange.whenAnswered(code ->
                    broker.tell(new BrokerEvent.Delivered(exchange.client().address(), group, found)));
            answer(broker, ResponseCode.SUCCESS, "FOUND", next, records);
        }
    }

    /** Reports which messages before an offset the consumer gets. The client filters the found messages again, by its own subscription. */
    void report(Broker broker, long endOffset, List<StoredMessage> found) {
        Map<Client, MessageFilter> filters = new LinkedHashMap<>();
        Map<Client, List<Subscription>> subscriptions = groups.members().subscriptionsOfMembers(group);
        subscriptions.forEach((member, all) -> all.stream()
                .filter(subscription -> subscription.topic().equals(queue.topic()))
                .forEach(subscription -> filters.put(member, MessageFilter.of(subscription))));
        MessageFilter own = filters.getOrDefault(exchange.client(), filter);
        List<Long> taken = found.stream()
                .filter(stored -> own.passesClient(stored.message()))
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
                        .map(MessageFilter::text)
                        .collect(Collectors.toCollection(TreeSet::new)),
                !filters.isEmpty() && filters.size() < subscriptions.size()));
    }

    private void answer(Broker broker, ResponseCode code, String status, long nextOffset, List<ByteBuffer> records) {
        groups.offsets().notePull(group, queue, nextOffset);
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("nextBeginOffset", Long.toString(nextOffset));
        fields.put("maxOffset", Long.toString(broker.maxOffset(queue)));
        fields.put("minOffset", Long.toString(broker.store().minOffset(queue)));
        List.of("suggestWhichBrokerId", "topicSysFlag", "groupSysFlag").forEach(name -> fields.put(name, "0"));
        exchange.answer(Messaging.response(code, status, fields, Buffers.joined(records.toArray(ByteBuffer[]::new))));
    }
}
