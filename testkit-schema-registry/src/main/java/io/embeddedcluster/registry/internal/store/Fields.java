package io.embeddedcluster.registry.internal.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a JSON object. A field with {@code null} is missing. Each method throws a {@link RegistryException} for a field of the wrong type. */
public record Fields(JsonObject json) {

    private static final Gson STRICT =
            new GsonBuilder().setStrictness(Strictness.STRICT).create();

    /** {@return the fields of a text} */
    public static Fields parse(String text) {
        try {
            return of(STRICT.fromJson(text, JsonElement.class));
        } catch (JsonParseException malformed) {
            throw new RegistryException(
                    Code.BAD_REQUEST,
                    "Malformed JSON: "
                            + String.valueOf(malformed.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse(""));
        }
    }

    static Fields of(@Nullable JsonElement json) {
        if (json == null || !json.isJsonObject()) {
            throw new RegistryException(Code.BAD_REQUEST, "Malformed JSON (expected: an object)");
        }
        return new Fields(json.getAsJsonObject());
    }

    private Optional<JsonElement> field(String name, Predicate<JsonElement> fits, String expected) {
        Optional<JsonElement> value = Optional.ofNullable(json.get(name)).filter(given -> !given.isJsonNull());
        if (!value.map(fits::test).orElse(true)) {
            throw wrong(name, expected);
        }
        return value;
    }

    private static RegistryException wrong(String name, String expected) {
        return new RegistryException(
                Code.BAD_REQUEST, "The field " + name + " is wrong or missing (expected: " + expected + ")");
    }

    /** {@return a string} */
    public Optional<String> text(String name) {
        return field(name, JsonElement::isJsonPrimitive, "a string").map(JsonElement::getAsString);
    }

    String requiredText(String name) {
        return text(name).orElseThrow(() -> wrong(name, "a string"));
    }

    /** {@return an integer} */
    public Optional<Integer> number(String name) {
        try {
            return text(name).map(Integer::valueOf);
        } catch (NumberFormatException noInteger) {
            throw wrong(name, "an integer");
        }
    }

    int requiredNumber(String name) {
        return number(name).orElseThrow(() -> wrong(name, "an integer"));
    }

    /** {@return a boolean} */
    public Optional<Boolean> flag(String name) {
        return field(name, value -> value.toString().matches("true|false"), "true or false")
                .map(JsonElement::getAsBoolean);
    }

    List<JsonElement> list(String name) {
        return field(name, JsonElement::isJsonArray, "an array")
                .map(value -> value.getAsJsonArray().asList())
                .orElse(List.of());
    }

    /** {@return an object} */
    public Optional<Fields> object(String name) {
        return field(name, JsonElement::isJsonObject, "an object").map(Fields::of);
    }

    /** {@return the fields with sorted names and without empty values, so that clients that mean the same give equal texts} */
    public JsonObject essence() {
        JsonObject kept = new JsonObject();
        new TreeMap<>(json.asMap()).forEach((name, value) -> {
            JsonElement inner = value.isJsonObject() ? of(value).essence() : value;
            if (!inner.toString().matches("null|\\{}|\\[]")) {
                kept.add(name, inner);
            }
        });
        return kept;
    }
}
