package io.embeddedcluster.rabbitmq.internal.definitions;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.io.IOException;
import java.io.StringReader;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The fields of a JSON object that a user has written. Each method throws an {@link InvalidInputException} if a field is missing or wrong. */
public record Fields(JsonObject json) {

    /** Unlike {@code JsonParser}, the adapter leaves a reader strict in each version of Gson. */
    private static final TypeAdapter<JsonElement> STRICT = new Gson().getAdapter(JsonElement.class);

    private static final Pattern POSITION = Pattern.compile("line \\d+ column \\d+");
    private static final int MOST_SHOWN_CHARS = 80;

    /**
     * The nesting depth of the JSON in a definitions file, or in a request to the management API. A node refuses deeper JSON.
     */
    @Limit("RabbitMQ")
    private static final int MOST_JSON_LEVELS = 100;

    /**
     * The number of JSON names and values in a definitions file, or in a request to the management API. A small heap lowers the limit:
     * each name or value counts as 100 bytes, and together they may fill a quarter of the heap. A node refuses larger JSON.
     */
    @Limit("RabbitMQ")
    private static final int MOST_JSON_VALUES = 10_000_000;

    private static final int BYTES_OF_A_VALUE = 100;

    /** {@return the fields of a text that is one JSON object} */
    public static Fields parse(String text) {
        JsonReader reader = new JsonReader(new StringReader(text));
        try {
            requireRoom(reader);
            if (reader.peek() == JsonToken.END_DOCUMENT && STRICT.fromJson(text) instanceof JsonObject object) {
                return new Fields(object);
            }
            throw new InvalidInputException("the text is not one JSON object", "not_json");
        } catch (IOException e) {
            Matcher position = POSITION.matcher(reader.toString());
            throw new InvalidInputException(
                    "the JSON is broken" + (position.find() ? " at " + position.group() : ""), "not_json");
        }
    }

    /** Reads one value, and keeps nothing. As a tree, JSON can need forty times the size of its text. */
    private static void requireRoom(JsonReader reader) throws IOException {
        int mostValues = HeapShare.limitOfOne(MOST_JSON_VALUES * BYTES_OF_A_VALUE) / BYTES_OF_A_VALUE;
        int valueCount = 0;
        int level = 0;
        do {
            int change = step(reader);
            level += change;
            valueCount += change < 0 ? 0 : 1;
            if (level > MOST_JSON_LEVELS) {
                throw new InvalidInputException(
                        "the JSON is nested too deeply (expected: at most " + MOST_JSON_LEVELS + " levels)");
            } else if (valueCount > mostValues) {
                throw new InvalidInputException("the JSON has more than " + mostValues
                        + " names and values (expected: only the parts that the test needs, or a larger -Xmx)");
            }
        } while (level > 0);
    }

    /** Reads one token, and returns the change of the level. */
    private static int step(JsonReader reader) throws IOException {
        JsonToken token = reader.peek();
        switch (token) {
            case BEGIN_OBJECT -> reader.beginObject();
            case BEGIN_ARRAY -> reader.beginArray();
            case END_OBJECT -> reader.endObject();
            case END_ARRAY -> reader.endArray();
            case NAME -> {
                var _ = reader.nextName();
            }
            default -> reader.skipValue();
        }
        return switch (token) {
            case BEGIN_OBJECT, BEGIN_ARRAY -> 1;
            case END_OBJECT, END_ARRAY -> -1;
            default -> 0;
        };
    }

    /** {@return these fields with another value of one field} */
    public Fields with(String name, String value) {
        return new Fields(Json.add(json.deepCopy(), name, value));
    }

    /** {@return the value of a field; empty if the field is missing or null} */
    public Optional<JsonElement> get(String name) {
        return Optional.ofNullable(json.get(name)).filter(value -> !value.isJsonNull());
    }

    /** Names all of these fields that are missing. */
    public void require(String... names) {
        List<String> missing =
                Arrays.stream(names).filter(name -> get(name).isEmpty()).toList();
        if (!missing.isEmpty()) {
            throw new InvalidInputException(
                    String.join(" and ", missing) + (missing.size() == 1 ? " is" : " are") + " missing",
                    missing.stream()
                            .map(name -> "{key_missing," + name + "}")
                            .collect(Collectors.joining(",", "[", "]")));
        }
    }

    /** {@return a string} */
    public String text(String name) {
        require(name);
        return text(name, "");
    }

    /** {@return a string, or the other value if the field is missing} */
    public String text(String name, String otherwise) {
        return get(name)
                .map(value -> {
                    if (value instanceof JsonPrimitive primitive && primitive.isString()) {
                        return primitive.getAsString();
                    }
                    throw wrong(name, "a string");
                })
                .orElse(otherwise);
    }

    /** {@return a string that a short string of AMQP can hold} */
    public String shortText(String name) {
        return Json.requireShort(name, text(name));
    }

    /** {@return a boolean, or the other value if the field is missing} RabbitMQ also takes it as a string. */
    public boolean flag(String name, boolean otherwise) {
        String word = word(name).orElse(Boolean.toString(otherwise));
        if (!word.equals("true") && !word.equals("false")) {
            throw wrong(name, "true or false");
        }
        return word.equals("true");
    }

    /** {@return an integer within limits, or the other value if the field is missing} RabbitMQ also takes it as a string. */
    public long whole(String name, long otherwise, long least, long most) {
        return word(name)
                .map(digits -> {
                    if (!digits.matches("-?\\d{1,18}")
                            || Long.parseLong(digits) < least
                            || Long.parseLong(digits) > most) {
                        throw wrong(name, "an integer from " + least + " to " + most);
                    }
                    return Long.parseLong(digits);
                })
                .orElse(otherwise);
    }

    private Optional<String> word(String name) {
        return get(name).map(value -> value.isJsonPrimitive() ? value.getAsString() : value.toString());
    }

    /** {@return an object; without fields if it is missing} RabbitMQ writes an empty object also as an empty list. */
    public Fields object(String name) {
        JsonElement value =
                get(name).filter(some -> !some.equals(new JsonArray())).orElseGet(JsonObject::new);
        if (value instanceof JsonObject object) {
            return new Fields(object);
        }
        throw wrong(name, "an object");
    }

    /** {@return an object as a table of AMQP; empty if it is missing} */
    public Table table(String name) {
        return (Table) Json.toField(object(name).json());
    }

    /** {@return any value as a value of AMQP} */
    public FieldValue value(String name) {
        require(name);
        return Json.toField(json.get(name));
    }

    /** {@return the objects of a list; empty if it is missing} */
    List<Fields> objects(String name) {
        if (get(name).orElseGet(JsonArray::new) instanceof JsonArray array
                && array.asList().stream().allMatch(JsonElement::isJsonObject)) {
            return array.asList().stream()
                    .map(each -> new Fields(each.getAsJsonObject()))
                    .toList();
        }
        throw wrong(name, "a list of objects");
    }

    /** {@return the words of a list, or of a string with commas as RabbitMQ before 3.9 writes it} */
    public List<String> words(String name) {
        if (!(json.get(name) instanceof JsonArray array)) {
            return Arrays.stream(text(name, "").split(",", -1))
                    .map(String::strip)
                    .filter(word -> !word.isEmpty())
                    .toList();
        } else if (array.asList().stream().allMatch(JsonElement::isJsonPrimitive)) {
            return array.asList().stream().map(JsonElement::getAsString).toList();
        }
        throw wrong(name, "a list of strings");
    }

    /** {@return the error for a field with a wrong value} */
    public InvalidInputException wrong(String name, String expected) {
        String shown = ShownConfigs.value(name, String.valueOf(json.get(name)));
        return new InvalidInputException(
                name + ": " + (shown.length() > MOST_SHOWN_CHARS ? shown.substring(0, MOST_SHOWN_CHARS) + "..." : shown)
                        + " (expected: " + expected + ")");
    }
}
