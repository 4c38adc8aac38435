package io.embeddedcluster.rabbitmq.internal.management;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.definitions.Fields;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.wire.Content;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import io.embeddedcluster.rabbitmq.internal.wire.Property;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/** Converts between a message and its JSON. */
final class MessageJson {

    private static final int MOST_OCTET = 255;

    private MessageJson() {}

    /** {@return the message in the body of a request} RabbitMQ skips the properties that AMQP does not have. */
    static Content read(Fields body, int mostBytes) {
        Fields given = body.object("properties");
        MessageProperties properties = MessageProperties.NONE;
        for (Property property : Property.values()) {
            if (given.get(name(property)).isPresent()) {
                properties = properties.with(property, value(given, property));
            }
        }
        byte[] payload = payload(body);
        if (payload.length > mostBytes) {
            throw ApiException.badRequest("406 PRECONDITION_FAILED - message size " + payload.length
                    + " is larger than configured max size " + mostBytes);
        }
        return new Content(properties.toBytes(), ByteBuffer.wrap(payload));
    }

    private static String name(Property property) {
        return property.name().toLowerCase(Locale.ROOT);
    }

    private static FieldValue value(Fields given, Property property) {
        String name = name(property);
        return switch (property.kind()) {
            case TEXT -> FieldValue.of(given.shortText(name));
            case TABLE -> given.table(name);
            case OCTET -> new FieldValue.Whole('B', given.whole(name, 0, 0, MOST_OCTET));
            case TIME -> new FieldValue.Timestamp(given.whole(name, 0, 0, Long.MAX_VALUE));
        };
    }

    private static byte[] payload(Fields body) {
        try {
            return switch (body.text("payload_encoding")) {
                case "string" -> body.text("payload").getBytes(StandardCharsets.UTF_8);
                case "base64" -> Base64.getDecoder().decode(body.text("payload"));
                default -> throw body.wrong("payload_encoding", "string or base64");
            };
        } catch (IllegalArgumentException e) {
            throw body.wrong("payload", "Base64");
        }
    }

    /** {@return the JSON of a message} RabbitMQ writes an empty list for a message without properties. */
    static JsonObject write(ServerMethod.GetOk message, boolean prefersText, int mostBytes) {
        JsonObject properties = new JsonObject();
        MessageProperties.read(message.content().properties().duplicate())
                .values()
                .forEach((property, value) -> Json.add(properties, name(property), value));
        ByteBuffer body = message.content().body().duplicate();
        int sizeBytes = body.remaining();
        byte[] payload = new byte[Math.min(sizeBytes, mostBytes)];
        body.get(payload);
        String text = new String(payload, StandardCharsets.UTF_8);
        boolean isText = prefersText && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), payload);
        return Json.object(
                "payload_bytes",
                sizeBytes,
                "redelivered",
                message.isRedelivered(),
                "exchange",
                message.exchange(),
                "routing_key",
                message.key(),
                "message_count",
                message.readyCount(),
                "properties",
                properties.isEmpty() ? List.of() : properties,
                "payload",
                isText ? text : Base64.getEncoder().encodeToString(payload),
                "payload_encoding",
                isText ? "string" : "base64");
    }
}
