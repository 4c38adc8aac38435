package io.embeddedcluster.rabbitmq.internal.wire;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Named values, such as the arguments of a queue or the headers of a message. If a name comes twice, the first value counts. */
public record Table(Map<String, FieldValue> fields) implements FieldValue {

    /** The table without fields. */
    public static final Table EMPTY = new Table(Map.of());

    /** Copies the fields, and keeps their order. */
    public Table {
        fields = fields.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** {@return the table whose fields are all remaining bytes} */
    public static Table read(FieldReader in) {
        if (!in.hasMore()) {
            return EMPTY;
        }
        Map<String, FieldValue> fields = new LinkedHashMap<>();
        while (in.hasMore()) {
            // Reference rabbitmq#answers: a message with two headers of one name | a headers exchange compares the last
            // value | a headers exchange compares the first value
            fields.putIfAbsent(in.shortText(), FieldValue.read(in));
        }
        return new Table(fields);
    }

    void writeFields(FieldWriter out) {
        fields.forEach((name, value) -> value.write(out.shortText(name).octet(value.type())));
    }

    /** {@return the value of a field} */
    public Optional<FieldValue> get(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    /** {@return the value of a field, if it is a long string} */
    public Optional<String> text(String name) {
        return get(name).flatMap(FieldValue::asText);
    }

    /** {@return the value of a field, if it is an integer} */
    public OptionalLong whole(String name) {
        return get(name).map(FieldValue::asWhole).orElse(OptionalLong.empty());
    }

    /** {@return whether a field has the value true} */
    public boolean isTrue(String name) {
        return fields.get(name) instanceof Flag flag && flag.value();
    }

    /** {@return this table with one more field, or with another value of this field} */
    public Table with(String name, FieldValue value) {
        Map<String, FieldValue> changed = new LinkedHashMap<>(fields);
        changed.put(name, value);
        return new Table(changed);
    }

    /** {@return this table with a long string} */
    public Table with(String name, String text) {
        return with(name, FieldValue.of(text));
    }

    /** {@return this table in the order of its names} */
    public Table sorted() {
        return new Table(new TreeMap<>(fields));
    }

    /** {@return this table without a field} */
    public Table without(String name) {
        Map<String, FieldValue> changed = new LinkedHashMap<>(fields);
        changed.remove(name);
        return new Table(changed);
    }

    @Override
    public char type() {
        return 'F';
    }

    @Override
    public void write(FieldWriter out) {
        out.table(this);
    }

    @Override
    public String shown() {
        return fields.entrySet().stream()
                .map(field -> "{<<\"" + field.getKey() + "\">>,"
                        + field.getValue().typeName() + "," + field.getValue().shown() + "}")
                .collect(Collectors.joining(",", "[", "]"));
    }
}
