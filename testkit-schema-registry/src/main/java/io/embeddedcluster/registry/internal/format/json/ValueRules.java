package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import io.embeddedcluster.registry.internal.format.JsonTrees;
import io.embeddedcluster.registry.internal.format.Obstacle;
import io.embeddedcluster.registry.internal.format.json.Shape.Kind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the keywords that have no schemas inside. Each keyword of the reader needs the same keyword of the writer, with a value that is at least as narrow. */
final class ValueRules {

    private static final Map<Kind, List<String>> KEYWORDS = Map.of(
            Kind.STRING, List.of("minLength", "maxLength", "pattern"),
            Kind.NUMBER, List.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
            Kind.ARRAY, List.of("minItems", "maxItems", "minContains", "maxContains", "uniqueItems"),
            Kind.OBJECT, List.of("minProperties", "maxProperties"));

    private ValueRules() {}

    static List<Obstacle> obstacles(Kind kind, Subschema reader, Subschema writer) {
        return KEYWORDS.getOrDefault(kind, List.of()).stream()
                .filter(keyword -> !valueOf(reader, keyword).isMissingNode()
                        && !accepts(keyword, valueOf(reader, keyword), valueOf(writer, keyword)))
                .<Obstacle>map(keyword -> () -> "/" + keyword + " is " + words(reader, keyword)
                        + " for the reader, and " + words(writer, keyword) + " for the writer")
                .toList();
    }

    /** From draft 2019 on, a {@code contains} implies a {@code minContains}. */
    private static JsonNode valueOf(Subschema schema, String keyword) {
        boolean isImplied = keyword.equals("minContains") && !schema.draft().isBefore2019() && schema.has("contains");
        return isImplied && !schema.has(keyword) ? IntNode.valueOf(1) : schema.get(keyword);
    }

    private static String words(Subschema schema, String keyword) {
        JsonNode value = valueOf(schema, keyword);
        return value.isMissingNode() ? "missing" : value.toString();
    }

    private static boolean accepts(String keyword, JsonNode read, JsonNode written) {
        if (read.isBoolean()) { // In draft 4, an exclusive bound is a flag too.
            return !read.booleanValue() || written.booleanValue();
        } else if (!read.isNumber() || !written.isNumber()) {
            return read.equals(written);
        }
        int order = read.decimalValue().compareTo(written.decimalValue());
        return switch (keyword) {
            case "multipleOf" -> isMultiple(written.decimalValue(), read.decimalValue());
            case "minimum", "exclusiveMinimum", "minLength", "minItems", "minContains", "minProperties" -> order <= 0;
            default -> order >= 0;
        };
    }

    /** The division of numbers with very different exponents would take minutes. */
    private static boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        return divisor.signum() != 0
                && Math.abs((long) number.scale() - divisor.scale()) <= 1_000
                && number.remainder(divisor).signum() == 0;
    }

    // Reference schema-registry#harmless-changes-that-the-registry-refuses: In an `enum`, 1 becomes 1.0, or 0.5 becomes
    // 0.50.
    /** {@return the first value of the writer's {@code enum} or {@code const} that the reader lacks} For Confluent, 1, 1.0 and 1.00 are three values. */
    static List<Obstacle> obstaclesInValues(Shape reader, Shape writer) {
        Set<Object> read = valuesOf(reader).map(ValueRules::identityOf).collect(Collectors.toSet());
        boolean crosses2019 = reader.schema().draft().isBefore2019()
                != writer.schema().draft().isBefore2019();
        for (JsonNode value : valuesOf(writer).toList()) {
            if (!read.contains(identityOf(value))) {
                return List.of(() -> "/" + reader.words() + " of the reader lacks the value " + value);
            } else if (crosses2019 && hasDecimal(value)) {
                return List.of(() -> "/" + reader.words() + " has " + value
                        + ", which Confluent takes for another value from draft 2019 on");
            }
        }
        return List.of();
    }

    /** Two trees are equal even if their decimals differ in trailing zeros. */
    private static Object identityOf(JsonNode value) {
        return hasDecimal(value) ? JsonTrees.sorted(value) : value;
    }

    private static boolean hasDecimal(JsonNode value) {
        return value.isFloatingPointNumber() || value.valueStream().anyMatch(ValueRules::hasDecimal);
    }

    private static Stream<JsonNode> valuesOf(Shape shape) {
        return shape.kind() == Kind.CONST
                ? Stream.of(shape.schema().get("const"))
                : shape.schema().get("enum").valueStream();
    }
}
