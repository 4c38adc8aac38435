package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * What a consumer asks of one queue.
 *
 * @param wantsTag whether the group wants a tag with this hash code. The client compares the tags themselves
 */
record Pull(Exchange exchange, String group, QueueName queue, long offset, int mostMessages, IntPredicate wantsTag) {

    private static final int MOST_MESSAGES = 32;
    private static final int MOST_BYTES = 256 << 10;
    private static final int MOST_EXAMINED = 800;

    /** Answers with what the queue has now. */
    void answer(Broker broker) {
        long maxOffset = broker.maxOffset(queue);
        if (offset >= 0 && offset < maxOffset) {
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
            if (wantsTag.test(stored.message().property(MessageProperties.TAG).hashCode())) {
                found.add(stored);
                records.add(record);
                sizeBytes += record.remaining();
            }
        }
        if (found.isEmpty()) {
            answer(ResponseCode.PULL_RETRY_IMMEDIATELY, "NO_MATCHED_MESSAGE", next, maxOffset, records);
        } else {
            exchange.whenAnswered(code ->
                    broker.tell(new BrokerEvent.Delivered(exchange.client().address(), group, found)));
            answer(ResponseCode.SUCCESS, "FOUND", next, maxOffset, records);
        }
    }

    private void answer(ResponseCode code, String status, long nextOffset, long maxOffset, List<ByteBuffer> records) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("nextBeginOffset", Long.toString(nextOffset));
        fields.put("maxOffset", Long.toString(maxOffset));
        List.of("minOffset", "suggestWhichBrokerId", "topicSysFlag", "groupSysFlag")
                .forEach(name -> fields.put(name, "0"));
        exchange.answer(Messaging.response(code, status, fields, Buffers.joined(records.toArray(ByteBuffer[]::new))));
    }
}
