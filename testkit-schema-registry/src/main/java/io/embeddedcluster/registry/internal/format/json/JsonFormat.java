package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.embeddedcluster.registry.internal.bridge.Format;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Parses JSON Schemas. The validator reads only the drafts in its own jar, so no {@code $ref} or {@code $schema} of a client leads to a download. */
public final class JsonFormat implements Format {

    private final Map<SpecificationVersion, Schema> drafts = new ConcurrentHashMap<>();

    // Reference schema-registry#schemas-and-their-changes: Our registry refuses a JSON Schema that is invalid for its
    // draft, which is draft 7 by default.
    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        JsonNode root = JsonTrees.parse(text);
        drafts
                .computeIfAbsent(Draft.declaredIn(root).orElse(Draft.V7).specification(), JsonFormat::load)
                .validate(root)
                .stream()
                .findFirst()
                .ifPresent(violation -> {
                    throw RegistryException.invalidSchema(violation.toString());
                });
        return new JsonDocument(root, references);
    }

    private static Schema load(SpecificationVersion draft) {
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .formatAssertionsEnabled(false)
                .failFast(true)
                .locale(Locale.ROOT)
                .build();
        Schema rules = SchemaRegistry.withDefaultDialect(draft, builder -> builder.schemaRegistryConfig(config))
                .getSchema(SchemaLocation.of(draft.getDialectId()));
        rules.initializeValidators();
        return rules;
    }
}
