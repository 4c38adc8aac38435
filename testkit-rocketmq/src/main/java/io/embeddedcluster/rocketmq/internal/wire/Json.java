package io.embeddedcluster.rocketmq.internal.wire;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/** A JSON object in a body or a file. An accessor throws {@link RequestException} if a member is missing or has another type. */
public final class Json {

    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private final JsonObject members;

    private Json(JsonObject members) {
        this.members = members;
    }

    /** {@return the object in these bytes} */
    public static Json read(ByteBuffer bytes) {
        return new Json(
                checked("the body", () -> JsonParser.parseString(text(bytes)).getAsJsonObject()));
    }

    /** {@return the bytes of a value that consists of records, maps, lists, strings and numbers} */
    public static ByteBuffer write(Object value) {
        return ByteBuffer.wrap(GSON.toJson(value).getBytes(StandardCharsets.UTF_8));
    }

    /** {@return the remaining bytes as text} The position of the buffer stays as it is. */
    public static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    /** {@return a member that must exist, as text} */
    public String string(String name) {
        return checked(name, () -> (has(name) ? members.get(name) : new JsonObject()).getAsString());
    }

    /** {@return a member as text, or the default} */
    public String string(String name, String otherwise) {
        return has(name) ? string(name) : otherwise;
    }

    /** {@return a number, or the default} */
    public long number(String name, long otherwise) {
        return has(name) ? checked(name, () -> members.get(name).getAsLong()) : otherwise;
    }

    /** {@return a boolean, or the default} */
    public boolean flag(String name, boolean otherwise) {
        return has(name) ? Boolean.parseBoolean(string(name)) : otherwise;
    }

    /** {@return an object; an empty one if the member is missing} */
    public Json object(String name) {
        return new Json(has(name) ? checked(name, () -> members.get(name).getAsJsonObject()) : new JsonObject());
    }

    /** {@return the objects in an array; none if the array is missing} */
    public List<Json> objects(String name) {
        return has(name)
                ? checked(
                        name,
                        () -> members.get(name).getAsJsonArray().asList().stream()
                                .map(element -> new Json(element.getAsJsonObject()))
                                .toList())
                : List.of();
    }

    /** {@return this object as a value for {@link #write}} */
    public Object value() {
        return members;
    }

    private boolean has(String name) {
        return members.has(name) && !members.get(name).isJsonNull();
    }

    private static <T> T checked(String what, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (JsonParseException
                | IllegalStateException
                | UnsupportedOperationException
                | NumberFormatException malformed) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "malformed JSON: " + what);
        }
    }
}
