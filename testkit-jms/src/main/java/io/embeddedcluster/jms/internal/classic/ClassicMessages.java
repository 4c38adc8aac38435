package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import jakarta.jms.JMSException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.activemq.broker.region.MessageReference;
import org.apache.activemq.command.ActiveMQBytesMessage;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQMapMessage;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.activemq.command.Message;
import org.apache.activemq.transport.amqp.message.AmqpMessageSupport;
import org.apache.activemq.transport.amqp.message.EncodedMessage;
import org.apache.activemq.transport.amqp.message.JMSMappingInboundTransformer;
import org.apache.activemq.util.ByteSequence;
import org.apache.activemq.util.SubscriptionKey;
import org.jspecify.annotations.Nullable;

/** Describes the messages and subscriptions of ActiveMQ Classic in the types of the bridge. */
final class ClassicMessages {

    private ClassicMessages() {}

    /** {@return the key under which the store has the message} */
    static String id(MessageReference message) {
        return message.getMessageId().toProducerKey();
    }

    static QueueName subscription(ActiveMQDestination topic, SubscriptionKey key) {
        return new QueueName(topic.getPhysicalName(), key.getClientId() + "." + key.getSubscriptionName());
    }

    /** {@return the messages that keep their order with this message; empty if the broker promises no order} */
    static String lane(Message message) {
        boolean isOrdered = message.getGroupID() == null && message.getOriginalDestination() == null;
        return isOrdered ? message.getProducerId() + "/" + message.getPriority() + "/" + message.isPersistent() : "";
    }

    static StoredMessage describe(Message message) {

        Map<String, String> fields = new LinkedHashMap<>();
        try {
            Message copy = readable(message);
            fields.put(StoredMessage.BODY, body(copy));
            new TreeMap<>(copy.getProperties()).forEach((name, value) -> {
                if (!name.startsWith("JMS") && !name.startsWith("__")) {
                    fields.put(name, text(value));
                }
            });
        } catch (Exception unreadable) {
            // The broker stores such a message too. Its consumer gets the error.
            fields.put(StoredMessage.BODY, content(message));
        }
        return new StoredMessage(id(message), message.getMessageId().toString(), fields, message.isPersistent());
    }

    /** {@return a copy, because reading changes the form of a message, which another thread may be writing to the disk} */
    private static Message readable(Message message) throws Exception {
        Message copy = message.copy();
        if (!copy.getProperties().containsKey(AmqpMessageSupport.JMS_AMQP_NATIVE)) {
            return copy;
        }
        // The broker keeps the bytes of an AMQP message as they came.
        ByteSequence bytes = copy.getContent();
        return new JMSMappingInboundTransformer()
                .transform(new EncodedMessage(0, bytes.data, bytes.offset, bytes.length));
    }

    private static String body(Message copy) throws JMSException {
        if (copy instanceof ActiveMQTextMessage text) {
            return Objects.requireNonNullElse(text.getText(), "");
        }
        if (copy instanceof ActiveMQMapMessage map) {
            Map<String, String> entries = new TreeMap<>();
            map.getContentMap().forEach((name, value) -> entries.put(name, text(value)));
            return entries.toString();
        }
        if (copy instanceof ActiveMQBytesMessage bytes) {
            bytes.reset();
            byte[] body = new byte[(int) bytes.getBodyLength()];
            bytes.readBytes(body);
            return text(body);
        }
        return content(copy);
    }

    private static String content(Message message) {
        ByteSequence bytes = message.getContent();
        return bytes == null ? "" : text(Arrays.copyOfRange(bytes.data, bytes.offset, bytes.offset + bytes.length));
    }

    private static String text(@Nullable Object value) {
        return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : String.valueOf(value);
    }
}
