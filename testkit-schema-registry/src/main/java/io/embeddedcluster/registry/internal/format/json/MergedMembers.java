package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.format.json.Shape.Kind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the members of a combination, such as a {@code oneOf}, as Confluent counts them. Confluent merges members that differ only in their spelling. So a
 * {@code oneOf} loses an alternative if a change makes two alternatives alike.
 *
 * <p>Each distinct content gets a number, and a parent refers to its children by these numbers. So the work does not grow with the depth of a schema.
 */
final class MergedMembers {

    private final Map<Shape, List<Shape>> merged = new LinkedHashMap<>();
    private final Map<Shape, Integer> numbersOfShapes = new LinkedHashMap<>();
    private final Map<Object, Integer> numbersOfContents = new LinkedHashMap<>();

    /** {@return the members; the shape itself if it has no members} */
    List<Shape> of(Shape shape) {
        return shape.hasMembers() ? merged.computeIfAbsent(shape, this::merge) : List.of(shape);
    }

    private List<Shape> merge(Shape shape) {
        if (shape.kind() == Kind.TYPES) {
            return shape.schema().draft().isBefore2019() ? shape.members() : withKeywordsOnce(shape.members());
        }
        Set<Integer> seen = new LinkedHashSet<>();
        return split(shape.members()).stream()
                .filter(member -> seen.add(numberOf(member)))
                .toList();
    }

    /** From draft 2019 on, Confluent applies the keywords for numbers only to the first of the types {@code integer} and {@code number}. */
    private static List<Shape> withKeywordsOnce(List<Shape> types) {
        Set<Kind> seen = new LinkedHashSet<>();
        return types.stream()
                .map(typed -> seen.add(typed.kind())
                        ? typed
                        : new Shape(typed.schema().anything(), typed.kind(), typed.type()))
                .toList();
    }

    /** From draft 2019 on, Confluent takes each part of a member for a member of its own. */
    private static List<Shape> split(List<Shape> members) {
        return members.stream()
                .flatMap(member ->
                        member.kind() == Kind.PARTS && !member.schema().draft().isBefore2019()
                                ? member.members().stream()
                                : Stream.of(member))
                .toList();
    }

    private int numberOf(Shape shape) {
        Integer number = numbersOfShapes.get(shape);
        if (number == null) {
            Object content = shape.schema().node().isObject()
                    ? keywordsOf(shape)
                    : shape.schema().node();
            number = numbersOfContents.computeIfAbsent(content, _ -> numbersOfContents.size());
            numbersOfShapes.put(shape, number);
        }
        return number;
    }

    /** A list in {@code type} is another spelling of an {@code anyOf}, whose members have the keywords of the types. */
    private Map<String, Object> keywordsOf(Shape shape) {
        Subschema schema = OverlookedKeywords.removedFrom(shape);
        boolean isWhole = shape.isWhole();
        Map<String, Object> keywords = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : schema.node().properties()) {
            String keyword = entry.getKey();
            boolean isIncluded = shape.owns(keyword) ? shape.kind() != Kind.TYPES : isWhole;
            if (isIncluded && !isSpelling(schema, keyword, entry.getValue())) {
                keywords.put(keyword, schema.has(keyword) ? contentOf(schema, keyword) : entry.getValue());
            }
        }
        if (shape.kind() == Kind.TYPES) {
            keywords.put("anyOf", numbersOf(shape.members()));
        } else if (!shape.type().isEmpty()) {
            keywords.put("type", shape.type());
        }
        return keywords;
    }

    // Reference schema-registry#harmless-changes-that-the-registry-refuses: After the change, two alternatives (as in a
    // `oneOf`) differ only in the order of an `enum`, or in an unknown `format`.
    /** {@return whether Confluent takes the schema for the same schema without this keyword} */
    private static boolean isSpelling(Subschema schema, String keyword, JsonNode value) {
        boolean isBefore2019 = schema.draft().isBefore2019();
        return switch (keyword) {
            case "format" -> !schema.draft().checksFormat(value.asText());
            case "readOnly", "writeOnly", "deprecated" -> !isBefore2019;
            case "then", "else", "minContains", "maxContains" -> !isBefore2019 && !schema.has(keyword);
            case "default" -> isBefore2019 && schema.has(Subschema.REF);
            case "additionalProperties", "additionalItems" -> value.booleanValue();
            case "items" -> !isBefore2019 && value.booleanValue();
            case "uniqueItems", "exclusiveMinimum", "exclusiveMaximum" -> value.isBoolean() && !value.booleanValue();
            case "properties",
                    "patternProperties",
                    "required",
                    "dependencies",
                    "dependentRequired",
                    "dependentSchemas" -> value.isEmpty();
            default -> false;
        };
    }

    private Object contentOf(Subschema schema, String keyword) {
        JsonNode value = schema.get(keyword);
        return switch (keyword) {
            case "allOf", "anyOf", "oneOf" -> numbersOf(split(shapesIn(schema, keyword)));
            case "properties", "patternProperties", "dependentSchemas" ->
                value.propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> numberOf(Shape.of(schema.at(entry.getValue())))));
            case "enum" -> value.valueStream().map(MergedMembers::plain).collect(Collectors.toSet());
            case String _ when !JsonDocument.OF_SCHEMAS.contains(keyword) -> plain(value);
            default ->
                value.isArray() ? numbersOf(shapesIn(schema, keyword)) : numberOf(Shape.of(schema.child(keyword)));
        };
    }

    private static List<Shape> shapesIn(Subschema schema, String keyword) {
        return schema.children(keyword).stream().map(Shape::of).toList();
    }

    private List<Integer> numbersOf(List<Shape> shapes) {
        return shapes.stream().map(this::numberOf).toList();
    }

    private static Object plain(JsonNode value) {
        return value.isNumber() ? value.decimalValue().stripTrailingZeros() : value;
    }
}
