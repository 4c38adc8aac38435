package io.embeddedcluster.rabbitmq.internal.definitions;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds JSON, and converts between JSON and the values of AMQP. */
public final class Json {

    /**
     * The nesting depth of one argument, header or policy in a definitions file, or in a request to the management API. A node refuses
     * a deeper value.
     */
    @Limit("RabbitMQ")
    private static final int MOST_LEVELS = 16;

    private Json() {}

    /** {@return an object with these fields: each name is followed by a value that {@link #of} takes} */
    public static JsonObject object(Object... namesAndValues) {
        return add(new JsonObject(), namesAndValues);
    }

    /** Adds fields to an object as {@link #object} does, and returns the object. */
    public static JsonObject add(JsonObject object, Object... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.add((String) namesAndValues[i], of(namesAndValues[i + 1]));
        }
        return object;
    }

    /** {@return the JSON of a string, a number, a boolean, a value of AMQP, or a list of such values} */
    public static JsonElement of(Object value) {
        return switch (value) {
            case JsonElement element -> element;
            case FieldValue field -> ofField(field);
            case Iterable<?> values -> {
                JsonArray array = new JsonArray();
                values.forEach(each -> array.add(of(each)));
                yield array;
            }
            case Number number -> new JsonPrimitive(number);
            case Boolean flag -> new JsonPrimitive(flag);
            default -> ofText((String) value);
        };
    }

    private static JsonElement ofText(String text) {
        return new JsonPrimitive(
                StandardCharsets.UTF_8.newEncoder().canEncode(text)
                        ? text
                        : "Not UTF-8, base64 is: " + Base64.getEncoder().encodeToString(Text.bytes(text)));
    }

    private static JsonElement ofField(FieldValue value) {
        return switch (value) {
            case Table table -> {
                JsonObject object = new JsonObject();
                table.fields().forEach((name, field) -> object.add(name, ofField(field)));
                yield object;
            }
            case FieldValue.Array array -> of(array.values());
            case FieldValue.Decimal decimal ->
                of(BigDecimal.valueOf(Integer.toUnsignedLong(decimal.unscaled()), decimal.scale()));
            case FieldValue.Real real when Double.isFinite(real.value()) -> of(real.value());
            case FieldValue.Flag flag -> of(flag.value());
            case FieldValue.Whole _, FieldValue.Timestamp _ -> of(new BigDecimal(value.shown()));
            default -> of(value.shown());
        };
    }

    /** {@return the value of AMQP for some JSON} An integer gets 64 bits, as in RabbitMQ. */
    static FieldValue toField(JsonElement json) {
        return toField(json, 1);
    }

    private static FieldValue toField(JsonElement json, int level) {
        if (level > MOST_LEVELS) {
            throw new InvalidInputException(
                    "a value is nested too deeply (expected: at most " + MOST_LEVELS + " levels)");
        } else if (json instanceof JsonObject object) {
            Map<String, FieldValue> fields = new LinkedHashMap<>();
            object.asMap().forEach((name, value) -> fields.put(requireShort("a key", name), toField(value, level + 1)));
            return new Table(fields);
        } else if (json instanceof JsonArray array) {
            return new FieldValue.Array(array.asList().stream()
                    .map(value -> toField(value, level + 1))
                    .toList());
        } else if (json instanceof JsonPrimitive primitive) {
            return primitive.isBoolean()
                    ? new FieldValue.Flag(primitive.getAsBoolean())
                    : primitive.isString() ? FieldValue.of(primitive.getAsString()) : toNumber(primitive.getAsString());
        }
        throw new InvalidInputException("a table of AMQP cannot have the value null", "null_not_allowed");
    }

    private static FieldValue toNumber(String digits) {
        try {
            return digits.matches("-?\\d+")
                    ? FieldValue.of(Long.parseLong(digits))
                    : new FieldValue.Real('d', Double.parseDouble(digits));
        } catch (NumberFormatException e) {
            throw new InvalidInputException("the number " + digits + " is too large (expected: 64 bits)");
        }
    }

    /** {@return the text, if a short string of AMQP can hold it} */
    static String requireShort(String name, String text) {
        int sizeBytes = Text.bytes(text).length;
        if (sizeBytes > AmqpException.MOST_TEXT_BYTES) {
            throw new InvalidInputException(
                    name + " has " + sizeBytes + " bytes (expected: at most " + AmqpException.MOST_TEXT_BYTES + ")");
        }
        return text;
    }
}
