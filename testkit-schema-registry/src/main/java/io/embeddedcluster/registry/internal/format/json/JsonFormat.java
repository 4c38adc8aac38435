package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.SpecVersion.VersionFlag;
import io.embeddedcluster.registry.internal.bridge.Format;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Parses JSON Schemas. The validator reads only the drafts in its own jar, so no {@code $ref} or {@code $schema} of a client leads to a download. */
public final class JsonFormat implements Format {

    private final Map<VersionFlag, JsonSchema> drafts = new ConcurrentHashMap<>();

    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        JsonNode root = JsonTrees.parse(text);
        drafts.computeIfAbsent(draftOf(root), JsonFormat::load).validate(root).stream()
                .findFirst()
                .ifPresent(violation -> {
                    throw RegistryException.invalidSchema(violation.getMessage());
                });
        JsonDocument document = new JsonDocument(root, references);
        document.top().requireTargets();
        return document;
    }

    private static VersionFlag draftOf(JsonNode root) {
        String id = root.path("$schema").asText().replaceAll("^https?:|#$", "");
        return Stream.of(VersionFlag.values())
                .filter(draft -> draft.getId().replaceAll("^https?:|#$", "").equals(id))
                .findFirst()
                .orElse(VersionFlag.V7);
    }

    private static JsonSchema load(VersionFlag draft) {
        SchemaValidatorsConfig config = SchemaValidatorsConfig.builder()
                .formatAssertionsEnabled(false)
                .locale(Locale.ROOT)
                .build();
        JsonSchema rules = JsonSchemaFactory.getInstance(draft).getSchema(SchemaLocation.of(draft.getId()), config);
        rules.initializeValidators();
        return rules;
    }
}
