package io.embeddedcluster.rocketmq.internal.admin;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

// Reference rocketmq#mqadmin: messages | `queryMsgByKey`, `queryMsgByUniqueKey`, `queryMsgById`, `queryMsgByOffset`
/**
 * Finds messages by a key, by their id or by their tag. It reads the log, where RocketMQ has an index.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_Query.md Message Queries
 */
public record KeySearch(Broker broker) {
    private static final int MOST_MESSAGES = 64;
    private static final int MOST_WITH_ONE_ID = 32;

    /** {@return the youngest messages that match, oldest first} */
    public Frame serve(Frame request) {
        String topic = request.field("topic");
        String key = request.field("key");
        long beginMillis = request.longField("beginTimestamp");
        long endMillis = request.longField("endTimestamp");
        boolean isId = request.field("_UNIQUE_KEY_QUERY", "").equals("true");
        boolean isTag = !isId && request.field("indexType", "").equals("T");
        int most = isId ? MOST_WITH_ONE_ID : Math.min(request.intField("maxNum"), MOST_MESSAGES);
        StoredMessage first = null;
        StoredMessage last = null;
        Deque<StoredMessage> found = new ArrayDeque<>();
        for (Iterator<StoredMessage> log = readable().iterator(); log.hasNext(); ) {
            last = log.next();
            first = first == null ? last : first;
            // The index of RocketMQ has only whole seconds since its first message.
            long millis = last.storeMillis() - Math.floorMod(last.storeMillis() - first.storeMillis(), 1000);
            if (last.message().topic().equals(topic)
                    && has(last.message(), key, isTag)
                    && millis >= beginMillis
                    && millis <= endMillis) {
                found.addLast(last);
                if (found.size() > most) {
                    found.removeFirst();
                }
            }
        }
        if (last == null || found.isEmpty()) {
            return withIndex(Frame.response(ResponseCode.QUERY_NOT_FOUND), 0, 0)
                    .withRemark("can not find message, maybe time range not correct");
        }
        return withIndex(Frame.success(), last.logOffset(), last.storeMillis())
                .withBody(
                        Buffers.joined(found.stream().map(StoredMessage::encode).toArray(ByteBuffer[]::new)));
    }

    private Stream<StoredMessage> readable() {
        return broker.store()
                .messages()
                .filter(stored -> stored.logOffset() >= broker.store().startOffset()
                        && stored.logOffset() < broker.replication().readableOffset());
    }

    private static boolean has(Message message, String key, boolean isTag) {
        if (key.isEmpty()) {
            return false;
        }
        return isTag
                ? message.property(MessageProperties.TAG).equals(key)
                : message.uniqueKey().equals(key)
                        || List.of(message.property("KEYS").split(" ")).contains(key);
    }

    private static Frame withIndex(Frame response, long logOffset, long millis) {
        return response.with("indexLastUpdatePhyoffset", logOffset).with("indexLastUpdateTimestamp", millis);
    }
}
