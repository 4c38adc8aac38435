package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A send in any of its three forms. The first form has long names for its fields, and the others have one letter for each.
 *
 * @param mostRetries empty if the setting of the consumer group counts
 * @param message what the header says; the body of a batch has the real messages
 */
record SendRequest(Message message, boolean isBatch, String patternTopic, int newQueueCount, OptionalInt mostRetries) {

    /** Each message of a batch begins with three numbers that the broker does not need. */
    private static final int UNUSED_BYTES = 12;

    static SendRequest of(Exchange exchange) {
        Frame frame = exchange.request();
        boolean isLong = frame.code() == RequestCode.SEND_MESSAGE.number()
                || frame.code() == RequestCode.SEND_REPLY_MESSAGE.number();
        Message message = new Message(
                frame.field(isLong ? "topic" : "b"),
                frame.intField(isLong ? "queueId" : "e"),
                frame.intField(isLong ? "flag" : "h"),
                frame.intField(isLong ? "sysFlag" : "f"),
                frame.longField(isLong ? "bornTimestamp" : "g"),
                Appender.host(portOf(exchange.client().address())),
                frame.intField(isLong ? "reconsumeTimes" : "j", 0),
                0,
                MessageProperties.parse(frame.field(isLong ? "properties" : "i", "")),
                frame.body());
        String limit = isLong ? "maxReconsumeTimes" : "l";
        return new SendRequest(
                message,
                Boolean.parseBoolean(frame.field(isLong ? "batch" : "m", "false")),
                frame.field(isLong ? "defaultTopic" : "c"),
                frame.intField(isLong ? "defaultTopicQueueNums" : "d"),
                frame.fields().containsKey(limit) ? OptionalInt.of(frame.intField(limit)) : OptionalInt.empty());
    }

    /** A client in a simulation has no port. */
    private static int portOf(String address) {
        String port = address.substring(address.lastIndexOf(':') + 1);
        return address.contains(":") ? Integer.parseInt(port) : 0;
    }

    boolean isAwaited() {
        return Boolean.parseBoolean(message.properties().getOrDefault(MessageProperties.WAIT, "true"));
    }

    /** {@return the messages as the client has sent them} */
    List<Message> messages() {
        if (!isBatch) {
            return List.of(message);
        }
        List<Message> messages = new ArrayList<>();
        try {
            for (ByteBuffer in = message.body(); in.hasRemaining(); ) {
                StoredMessage.take(in, UNUSED_BYTES);
                int flag = in.getInt();
                ByteBuffer body = StoredMessage.take(in, in.getInt());
                Map<String, String> properties = MessageProperties.parse(StoredMessage.text(in, in.getShort()));
                messages.add(new Message(
                        message.topic(),
                        message.queueId(),
                        flag,
                        message.sysFlag(),
                        message.bornMillis(),
                        message.bornHost(),
                        message.reconsumeTimes(),
                        0,
                        properties,
                        body));
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException malformed) {
            throw new RequestException(
                    ResponseCode.SYSTEM_ERROR, "message " + (messages.size() + 1) + " of the batch is malformed");
        }
        return List.copyOf(messages);
    }
}
