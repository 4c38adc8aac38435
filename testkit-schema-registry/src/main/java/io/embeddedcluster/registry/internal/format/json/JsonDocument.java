package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A JSON Schema.
 *
 * @param references by the text before the {@code #} of a {@code $ref}
 */
record JsonDocument(JsonNode root, Map<String, ParsedSchema> references) implements ParsedSchema {

    Subschema top() {
        return new Subschema(this, root);
    }

    /** {@return the document that the first part of a {@code $ref} names, as it stands or relative to the own {@code $id}} */
    Optional<JsonDocument> documentAt(String address) {
        String id = root.path("$id").asText(root.path("id").asText()).replaceFirst("#$", "");
        String folder = id.substring(0, id.lastIndexOf('/') + 1);
        String relative = address.replaceFirst("^\\./", "");
        if (address.isEmpty() || id.equals(address) || id.equals(folder + relative)) {
            return Optional.of(this);
        }
        return references.entrySet().stream()
                .filter(reference ->
                        List.of(address, relative, folder + relative).contains(reference.getKey())
                                || address.equals(folder + reference.getKey()))
                .map(reference -> (JsonDocument) reference.getValue())
                .findFirst();
    }

    @Override
    public String text() {
        return root.toString();
    }

    @Override
    public String normalizedText() {
        return JsonTrees.sorted(root);
    }

    @Override
    public Optional<String> textAs(String form) {
        return Optional.empty();
    }

    @Override
    public List<String> obstaclesToReading(ParsedSchema writer) {
        return new JsonComparison().obstacles(top(), ((JsonDocument) writer).top());
    }

    @Override
    public Optional<String> decode(byte[] payload) {
        String text = new String(payload, StandardCharsets.UTF_8);
        try {
            return Optional.of(text).filter(any -> !JsonTrees.parse(text).isMissingNode());
        } catch (IllegalArgumentException otherBytes) {
            return Optional.empty();
        }
    }
}
