package io.embeddedcluster.jms.internal.artemis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.jms.internal.bridge.Bodies;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.utils.collections.TypedProperties;

/** Reads the queues and messages of Artemis, whichever protocol has brought them. */
final class ArtemisMessages {

    /** The properties in which the broker and the client libraries keep their own headers. */
    private static final Pattern HEADER = Pattern.compile("_AMQ.*|__AMQ.*|__HDR_.*|JMS(?!XGroup).*|NATIVE_MESSAGE_ID");

    /** A message of STOMP has no id, and keeps the headers of its frame as properties. */
    private static final Set<String> STOMP_HEADERS = Set.of(
            "destination",
            "destination-type",
            "content-length",
            "content-type",
            "persistent",
            "receipt",
            "transaction");

    private ArtemisMessages() {}

    static QueueName name(Queue queue) {
        return queue.getRoutingType() == RoutingType.MULTICAST
                ? new QueueName(queue.getAddress().toString(), queue.getName().toString())
                : QueueName.ofQueue(queue.getName().toString());
    }

    /** {@return whether the queue is for clients, and not one of the broker's own} */
    static boolean isForClients(Queue queue) {
        String address = queue.getAddress().toString();
        return !queue.isInternalQueue()
                && !address.startsWith("activemq.")
                && !address.startsWith("ActiveMQ.Advisory.");
    }

    static StoredMessage read(Message message, Queue queue) {
        String id = String.valueOf(message.getMessageID());
        String jmsId = jmsId(message);
        Map<String, String> fields = new LinkedHashMap<>();
        try {
            ICoreMessage core = message.toCore();
            fields.put(
                    StoredMessage.BODY,
                    message.getWholeMessageSize() > Bodies.MOST_BYTES_OF_ONE
                            ? "(the body of message " + id + ", which is too large for the heap of the test)"
                            : body(core));
            texts(core.toPropertyMap()).forEach((name, value) -> {
                if (!HEADER.matcher(name).matches() && !(jmsId.isEmpty() && STOMP_HEADERS.contains(name))) {
                    fields.putIfAbsent(name, value);
                }
            });
        } catch (RuntimeException unreadable) {
            // The broker passes on bodies that it cannot convert, and a consumer can just have deleted the file of a
            // large message.
            fields.putIfAbsent(StoredMessage.BODY, "(the unreadable body of message " + id + ")");
        }
        return new StoredMessage(id, jmsId, fields, message.isDurable() && queue.isDurable());
    }

    /** {@return the name of the messages among which this message keeps its place; empty if it has a delivery delay or a group} */
    static String lane(Message message, String session) {
        boolean keepsPlace =
                message.getGroupID() == null && Objects.requireNonNullElse(message.getScheduledDeliveryTime(), 0L) == 0;
        return keepsPlace ? session + "/" + message.getPriority() + "/" + message.isDurable() : "";
    }

    private static String jmsId(Message message) {
        // OpenWire keeps the id in a property.
        Object id = Objects.requireNonNullElse(
                message.getObjectProperty("__HDR_MESSAGE_ID"), Objects.requireNonNullElse(message.getUserID(), ""));
        String text = id.toString();
        return text.isEmpty() || text.startsWith("ID:") ? text : "ID:" + text;
    }

    private static String body(ICoreMessage message) {
        ActiveMQBuffer body = message.getDataBuffer();
        if (message.getType() == Message.TEXT_TYPE) {
            return body.readable() ? Objects.toString(body.readNullableSimpleString(), "") : "";
        }
        if (message.getType() == Message.MAP_TYPE && body.readable()) {
            TypedProperties map = new TypedProperties();
            map.decode(body.byteBuf());
            return texts(map.getMap()).toString();
        }
        byte[] bytes = new byte[body.readableBytes()];
        body.readBytes(bytes);
        return new String(bytes, UTF_8);
    }

    private static Map<String, String> texts(Map<String, Object> values) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((name, value) ->
                texts.put(name, value instanceof byte[] bytes ? new String(bytes, UTF_8) : String.valueOf(value)));
        return texts;
    }
}
