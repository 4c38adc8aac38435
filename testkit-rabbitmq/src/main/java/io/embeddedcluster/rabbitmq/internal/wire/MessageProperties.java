package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The properties that a message has. Each value has the type that {@link Property#read} gives it. */
public record MessageProperties(Map<Property, FieldValue> values) {

    /** A message without properties. */
    public static final MessageProperties NONE = new MessageProperties(Map.of());

    private static final List<Property> ALL = List.of(Property.values());

    /** {@return the properties in the bytes of a content header, which begin with their flags} */
    public static MessageProperties read(ByteBuffer bytes) {
        FieldReader in = new FieldReader(bytes);
        int flags = in.int16();
        Map<Property, FieldValue> values = new EnumMap<>(Property.class);
        for (Property property : ALL) {
            if ((flags & property.flag()) != 0) {
                values.put(property, property.read(in));
            }
        }
        if (in.hasMore()) {
            throw in.malformed("bytes follow the last property");
        }
        return new MessageProperties(Collections.unmodifiableMap(values));
    }

    /** {@return the bytes that {@link #read} reads} */
    public ByteBuffer toBytes() {
        FieldWriter out = new FieldWriter()
                .int16(values.keySet().stream().mapToInt(Property::flag).sum());
        ALL.forEach(property -> get(property).ifPresent(value -> property.write(value, out)));
        return out.toBuffer();
    }

    /** {@return the value of a property} */
    public Optional<FieldValue> get(Property property) {
        return Optional.ofNullable(values.get(property));
    }

    /** {@return the value of a property that is a string} */
    public Optional<String> text(Property property) {
        return get(property).flatMap(FieldValue::asText);
    }

    /** {@return the value of a property that is an octet, or the other value if the message lacks the property} */
    public int octet(Property property, int otherwise) {
        return values.get(property) instanceof FieldValue.Whole whole ? (int) whole.value() : otherwise;
    }

    /** {@return the headers; an empty table if the message has no headers} */
    public Table headers() {
        return values.get(Property.HEADERS) instanceof Table headers ? headers : Table.EMPTY;
    }

    /** {@return these properties with another value of one property} */
    public MessageProperties with(Property property, FieldValue value) {
        return changed(all -> all.put(property, value));
    }

    /** {@return these properties with other headers, which RabbitMQ always sorts} */
    public MessageProperties withHeaders(Table headers) {
        return with(Property.HEADERS, headers.sorted());
    }

    /** {@return these properties without one property} */
    public MessageProperties without(Property property) {
        return changed(all -> all.remove(property));
    }

    private MessageProperties changed(Consumer<Map<Property, FieldValue>> change) {
        Map<Property, FieldValue> all = new EnumMap<>(Property.class);
        all.putAll(values);
        change.accept(all);
        return new MessageProperties(Collections.unmodifiableMap(all));
    }
}
