package io.embeddedcluster.registry.internal.store;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

/**
 * A version that a schema uses.
 *
 * @param name under which the schema uses it: a full name in Avro, an import in Protobuf, a {@code $ref} in JSON Schema
 */
public record Reference(String name, String subject, int version) {

    static Reference of(JsonElement json) {
        Fields fields = Fields.of(json);
        return new Reference(
                fields.requiredText("name"), fields.requiredText("subject"), fields.requiredNumber("version"));
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject();
        json.addProperty("name", name);
        json.addProperty("subject", subject);
        json.addProperty("version", version);
        return json;
    }
}
