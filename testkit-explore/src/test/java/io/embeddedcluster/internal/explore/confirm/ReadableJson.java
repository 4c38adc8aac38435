package io.embeddedcluster.internal.explore.confirm;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.LongSummaryStatistics;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a record so that a reader of a diff can follow it: a short part has one line, each time counts from the first time, and no field is false. */
final class ReadableJson {
    private static final int MOST_CHARS = 320;
    private static final Pattern OF_TIME = Pattern.compile("nanos|.*Nanos");

    private ReadableJson() {}

    static String of(String json) {
        JsonElement all = JsonParser.parseString(json);
        LongSummaryStatistics times = new LongSummaryStatistics();
        JsonElement unusedCopy = copy(all, false, nanos -> {
            times.accept(nanos);
            return nanos;
        });
        return text(copy(all, false, nanos -> nanos - times.getMin()), "") + "\n";
    }

    private static JsonElement copy(JsonElement part, boolean isTime, LongUnaryOperator time) {
        if (part instanceof JsonObject object) {
            JsonObject copy = new JsonObject();
            object.entrySet().stream()
                    .filter(field -> !field.getValue().equals(new JsonPrimitive(false)))
                    .forEach(field -> copy.add(
                            field.getKey(),
                            copy(
                                    field.getValue(),
                                    isTime || OF_TIME.matcher(field.getKey()).matches(),
                                    time)));
            return copy;
        }
        if (part instanceof JsonArray array) {
            JsonArray copy = new JsonArray();
            array.forEach(element -> copy.add(copy(element, isTime, time)));
            return copy;
        }
        return isTime && part.getAsJsonPrimitive().isNumber()
                ? new JsonPrimitive(time.applyAsLong(part.getAsLong()))
                : part;
    }

    private static String text(JsonElement part, String indent) {
        if (part.isJsonPrimitive() || part.toString().length() <= MOST_CHARS) {
            return part.toString();
        }
        String inner = indent + " ";
        Stream<String> lines = part instanceof JsonObject object
                ? object.entrySet().stream()
                        .map(field -> new JsonPrimitive(field.getKey()) + ": " + text(field.getValue(), inner))
                : part.getAsJsonArray().asList().stream().map(element -> text(element, inner));
        return lines.collect(Collectors.joining(
                ",\n" + inner, (part.isJsonObject() ? "{\n" : "[\n") + inner, part.isJsonObject() ? "}" : "]"));
    }
}
