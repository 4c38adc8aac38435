package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A schema inside of a document. A missing node stands for the schema that accepts everything. Two objects are equal if they are the same place. */
final class Subschema {

    static final String REF = "$ref";

    /** The keywords whose value has a schema for each name. */
    static final Set<String> OF_NAMES =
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

    /** The other keywords that can refuse a value. Each further keyword is an annotation. */
    private static final Set<String> OF_VALUES = Set.of(
            REF,
            "$dynamicRef",
            "$recursiveRef",
            "type",
            "enum",
            "const",
            "required",
            "dependentRequired",
            "pattern",
            "multipleOf",
            "uniqueItems",
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "minLength",
            "maxLength",
            "minItems",
            "maxItems",
            "minProperties",
            "maxProperties",
            "minContains",
            "maxContains");

    private final JsonDocument document;
    private final JsonNode node;

    Subschema(JsonDocument document, JsonNode node) {
        this.document = document;
        this.node = node;
    }

    /** {@return the value of a keyword; a missing node if the schema lacks it} */
    JsonNode get(String keyword) {
        return node.path(keyword);
    }

    boolean has(String keyword) {
        return node.has(keyword);
    }

    /** {@return a node of the same document as a schema} */
    Subschema at(JsonNode inner) {
        return new Subschema(document, inner);
    }

    JsonNode node() {
        return node;
    }

    boolean acceptsNothing() {
        return node.isBoolean() && !node.booleanValue();
    }

    /** {@return the keywords of this schema that can refuse a value} */
    Set<String> constraints() {
        return node.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> OF_VALUES.contains(name)
                        || OF_SCHEMAS.contains(name)
                        || (OF_NAMES.contains(name) && !name.matches("definitions|\\$defs")))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** {@return the schemas in the value of a keyword} */
    List<Subschema> children(String keyword) {
        JsonNode value = get(keyword);
        return (value.isArray() || OF_NAMES.contains(keyword) ? value.valueStream() : Stream.of(value))
                .map(this::at)
                .toList();
    }

    /** {@return the schema that the {@code $ref} names} */
    Subschema target() {
        String[] parts = get(REF).asText().split("#", 2);
        String fragment =
                parts.length > 1 ? URLDecoder.decode(parts[1].replace("+", "%2B"), StandardCharsets.UTF_8) : "";
        return document.documentAt(parts[0])
                .flatMap(found -> found.top().find(fragment))
                .or(() -> document.top()
                        .all()
                        .filter(each -> each.get("$id").equals(get(REF)))
                        .findFirst())
                .orElseThrow(() -> RegistryException.invalidSchema(
                        "the $ref " + get(REF) + " leads to no part of the schema or of its references"));
    }

    private Optional<Subschema> find(String fragment) {
        return fragment.isEmpty() || fragment.startsWith("/")
                ? Optional.of(node.at(fragment))
                        .filter(found -> found.isObject() || found.isBoolean())
                        .map(this::at)
                : all().filter(each -> each.get("$anchor").asText().equals(fragment)
                                || each.get("$id").asText().equals("#" + fragment))
                        .findFirst();
    }

    /** {@return this schema and all schemas inside of it} */
    private Stream<Subschema> all() {
        return Stream.concat(
                Stream.of(this),
                node.propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(name -> OF_NAMES.contains(name) || OF_SCHEMAS.contains(name))
                        .flatMap(name -> children(name).stream())
                        .flatMap(Subschema::all));
    }

    /** {@return the first schema along the references that is more than a {@code $ref}} */
    Subschema resolved() {
        Set<Subschema> seen = new LinkedHashSet<>();
        Subschema present = this;
        while (present.has(REF) && present.constraints().size() == 1) {
            if (!seen.add(present)) {
                throw RegistryException.invalidSchema("the $ref " + get(REF) + " leads into a circle");
            }
            present = present.target();
        }
        return present;
    }

    /** Refuses each {@code $ref} that leads to no schema. */
    void requireTargets() {
        all().filter(each -> each.has(REF)).forEach(each -> {
            Subschema unusedTarget = each.target().resolved();
        });
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Equal texts can have references to different schemas.
    public boolean equals(@Nullable Object other) {
        return other instanceof Subschema that && that.node == node;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(node);
    }
}
