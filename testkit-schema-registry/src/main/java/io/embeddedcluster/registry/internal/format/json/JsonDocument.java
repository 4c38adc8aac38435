package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A JSON Schema, with the targets of its references. */
final class JsonDocument implements ParsedSchema {

    /** The keywords whose value has a schema for each name. */
    private static final Set<String> OF_NAMES =
            Set.of("properties", "patternProperties", "dependencies", "dependentSchemas", "definitions", "$defs");

    /** The keywords whose value is a schema, or a list of schemas. */
    static final Set<String> OF_SCHEMAS = Set.of(
            "additionalProperties",
            "items",
            "additionalItems",
            "prefixItems",
            "contains",
            "propertyNames",
            "allOf",
            "anyOf",
            "oneOf",
            "not",
            "if",
            "then",
            "else",
            "unevaluatedProperties",
            "unevaluatedItems");

    private record Place(JsonDocument document, JsonNode node) {}

    private final JsonNode root;
    private final Optional<Draft> declaredDraft;
    private final Map<String, ParsedSchema> references;
    private final Map<String, JsonNode> byId = new LinkedHashMap<>();
    private final Map<String, Place> targets = new ConcurrentHashMap<>();

    /**
     * Refuses each {@code $ref} that leads to no schema.
     *
     * @param references by the text before the {@code #} of a {@code $ref}
     */
    JsonDocument(JsonNode root, Map<String, ParsedSchema> references) {
        this.root = root;
        this.references = references;
        declaredDraft = Draft.declaredIn(root);
        List<JsonNode> referrers = new ArrayList<>();
        index(root, referrers);
        Set<Subschema> checked = new LinkedHashSet<>();
        referrers.forEach(referrer -> requireEnd(top().at(referrer), checked));
    }

    private void index(JsonNode schema, List<JsonNode> referrers) {
        if (schema.path("$id").isTextual()) {
            byId.putIfAbsent(schema.path("$id").asText(), schema);
        }
        if (schema.has("$anchor")) {
            byId.putIfAbsent("#" + schema.path("$anchor").asText(), schema);
        }
        if (schema.has(Subschema.REF)) {
            referrers.add(schema);
        }
        for (Map.Entry<String, JsonNode> keyword : schema.properties()) {
            JsonNode value = keyword.getValue();
            if (OF_NAMES.contains(keyword.getKey()) || (OF_SCHEMAS.contains(keyword.getKey()) && value.isArray())) {
                value.forEach(inner -> index(inner, referrers));
            } else if (OF_SCHEMAS.contains(keyword.getKey())) {
                index(value, referrers);
            }
        }
    }

    private static void requireEnd(Subschema referrer, Set<Subschema> checked) {
        Set<Subschema> chain = new LinkedHashSet<>();
        for (Subschema link = referrer; link.has(Subschema.REF) && !checked.contains(link); link = link.target()) {
            if (!chain.add(link)) {
                throw RegistryException.invalidSchema(
                        "the $ref " + referrer.get(Subschema.REF) + " leads into a circle");
            }
        }
        checked.addAll(chain);
    }

    private Subschema top() {
        return new Subschema(this, root, declaredDraft.orElse(Draft.V7));
    }

    /** {@return the schema that a {@code $ref} of this document names} A document without {@code $schema} has the draft of the referrer. */
    Subschema target(String ref, Draft ofReferrer) {
        Place place = targets.computeIfAbsent(ref, this::search);
        return new Subschema(
                place.document(), place.node(), place.document().declaredDraft.orElse(ofReferrer));
    }

    private Place search(String ref) {
        String[] parts = ref.split("#", 2);
        String fragment =
                parts.length > 1 ? URLDecoder.decode(parts[1].replace("+", "%2B"), StandardCharsets.UTF_8) : "";
        return documentAt(parts[0])
                .flatMap(document -> document.find(fragment).map(node -> new Place(document, node)))
                .or(() -> Optional.ofNullable(byId.get(ref)).map(node -> new Place(this, node)))
                .orElseThrow(() -> RegistryException.invalidSchema(
                        "the $ref \"" + ref + "\" leads to no part of the schema or of its references"));
    }

    /** {@return the document that the first part of a {@code $ref} names, as it stands or relative to the own {@code $id}} */
    private Optional<JsonDocument> documentAt(String address) {
        String id = root.path("$id").asText(root.path("id").asText()).replaceFirst("#$", "");
        String folder = id.substring(0, id.lastIndexOf('/') + 1);
        String relative = address.replaceFirst("^\\./", "");
        if (address.isEmpty() || id.equals(address) || id.equals(folder + relative)) {
            return Optional.of(this);
        }
        String inFolder = address.startsWith(folder) ? address.substring(folder.length()) : address;
        return Stream.of(address, relative, folder + relative, inFolder)
                .filter(references::containsKey)
                .map(name -> (JsonDocument) references.get(name))
                .findFirst();
    }

    /** Confluent also finds the entries of {@code definitions} under {@code $defs}. */
    private Optional<JsonNode> find(String fragment) {
        return fragment.isEmpty() || fragment.startsWith("/")
                ? Stream.of(fragment, fragment.replaceFirst("^/\\$defs/", "/definitions/"))
                        .map(root::at)
                        .filter(found -> found.isObject() || found.isBoolean())
                        .findFirst()
                : Optional.ofNullable(byId.get("#" + fragment));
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
    public String identity() {
        return text();
    }

    @Override
    public Optional<String> textAs(String form) {
        return Optional.empty();
    }

    @Override
    public List<String> obstaclesToReading(ParsedSchema writer) {
        return new JsonComparison()
                .obstacles(top(), ((JsonDocument) writer).top()).stream()
                        .map(obstacle -> "#" + obstacle.text())
                        .toList();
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
