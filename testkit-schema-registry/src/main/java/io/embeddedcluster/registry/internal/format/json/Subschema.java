package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A schema inside of a document. A missing node stands for the schema that accepts everything. Two objects are equal if they are the same place. */
record Subschema(JsonDocument document, JsonNode node, Draft draft) {

    static final String REF = "$ref";

    /** {@return the value of a keyword; a missing node if the schema lacks the keyword, or if its draft ignores it} */
    JsonNode get(String keyword) {
        return !draft.knows(keyword) || isIgnored(keyword) ? MissingNode.getInstance() : node.path(keyword);
    }

    /** Before draft 2019, Confluent also compares keywords that have no effect, such as a {@code then} without an {@code if}. */
    private boolean isIgnored(String keyword) {
        if (draft.isBefore2019()) {
            return node.has(REF) && !keyword.equals(REF);
        }
        return switch (keyword) {
            case "then", "else" -> !node.has("if");
            case "minContains", "maxContains" -> !node.has("contains");
            case "additionalItems" -> !node.path("items").isArray();
            case "properties", "patternProperties" -> node.path(keyword).isEmpty();
            default -> false;
        };
    }

    boolean has(String keyword) {
        return !get(keyword).isMissingNode();
    }

    /** {@return a node of the same document as a schema} */
    Subschema at(JsonNode inner) {
        return new Subschema(document, inner, draft);
    }

    /** {@return the value of a keyword as a schema} */
    Subschema child(String keyword) {
        return at(get(keyword));
    }

    /** {@return the schemas in the list or the object of a keyword} */
    List<Subschema> children(String keyword) {
        return get(keyword).valueStream().map(this::at).toList();
    }

    /** {@return the schema that accepts everything} */
    Subschema anything() {
        return at(MissingNode.getInstance());
    }

    /** {@return how many entries the lists and objects of all keywords have} */
    int entryCount() {
        return node.valueStream().mapToInt(JsonNode::size).sum();
    }

    /** {@return this schema; a missing schema instead of {@code true}} */
    Subschema withoutTrue() {
        return node.booleanValue() ? anything() : this;
    }

    /** {@return a copy of this schema that lacks these keywords} */
    Subschema without(List<String> keywords) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) node);
        return at(copy.remove(keywords));
    }

    boolean isMissing() {
        return node.isMissingNode();
    }

    boolean isFalse() {
        return node.isBoolean() && !node.booleanValue();
    }

    /** {@return the schema that the {@code $ref} names} */
    Subschema target() {
        return document.target(get(REF).asText(), draft);
    }

    /** {@return the strings of a list} */
    static Set<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Equal texts can have references to different schemas.
    public boolean equals(@Nullable Object other) {
        return other instanceof Subschema that && that.node == node && that.draft == draft;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(node);
    }
}
