package io.embeddedcluster.registry.internal.store;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * All that an id stands for.
 *
 * @param metadata a JSON object; empty if the schema has no metadata
 */
public record Content(String type, String schema, List<Reference> references, Optional<String> metadata) {

    private static final String DEFAULT_TYPE = "AVRO";

    /** {@return the content of a request or a record} */
    public static Content of(Fields fields) {
        return new Content(
                fields.text("schemaType").filter(type -> !type.isEmpty()).orElse(DEFAULT_TYPE),
                fields.text("schema").orElse(""),
                fields.list("references").stream().map(Reference::of).toList(),
                fields.object("metadata")
                        .map(Fields::essence)
                        .filter(json -> !json.isEmpty())
                        .map(JsonObject::toString));
    }

    /** {@return this content with other metadata} */
    public Content with(Optional<String> otherMetadata) {
        return new Content(type, schema, references, otherMetadata);
    }

    /** {@return about the heap that the texts need} */
    public long textBytes() {
        return schema.length()
                + metadata.map(String::length).orElse(0)
                + references.stream()
                        .mapToLong(reference -> reference.toJson().toString().length())
                        .sum();
    }

    // Reference schema-registry#storage: The same schema has another GUID than in Confluent's registry.
    /** {@return a name that only the content decides} */
    public String guid() {
        return UUID.nameUUIDFromBytes(toJson().toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** {@return the fields of an answer or a record} Old clients fail on fields that they do not know, so the defaults are left out. */
    public JsonObject toJson() {
        JsonObject json = new JsonObject();
        if (!type.equals(DEFAULT_TYPE)) {
            json.addProperty("schemaType", type);
        }
        if (!references.isEmpty()) {
            JsonArray array = new JsonArray();
            references.forEach(reference -> array.add(reference.toJson()));
            json.add("references", array);
        }
        metadata.ifPresent(text -> json.add("metadata", JsonParser.parseString(text)));
        json.addProperty("schema", schema);
        return json;
    }
}
