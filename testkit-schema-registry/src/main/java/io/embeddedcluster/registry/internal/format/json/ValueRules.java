package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.format.Obstacle;
import io.embeddedcluster.registry.internal.format.json.Shape.Kind;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the keywords that have no schemas inside. Each keyword of the reader needs the same keyword of the writer, with a value that is at least as narrow. */
final class ValueRules {

    private static final Map<Kind, List<String>> KEYWORDS = Map.of(
            Kind.STRING, List.of("minLength", "maxLength", "pattern"),
            Kind.NUMBER, List.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
            Kind.ARRAY, List.of("minItems", "maxItems", "maxContains", "uniqueItems"),
            Kind.OBJECT, List.of("minProperties", "maxProperties"));

    private ValueRules() {}

    static List<Obstacle> obstacles(Kind kind, Subschema reader, Subschema writer) {
        return KEYWORDS.getOrDefault(kind, List.of()).stream()
                .filter(keyword -> reader.has(keyword) && !accepts(keyword, reader.get(keyword), writer.get(keyword)))
                .<Obstacle>map(keyword -> () -> "/" + keyword + " is " + reader.get(keyword) + " for the reader, and "
                        + (writer.has(keyword) ? writer.get(keyword) : "missing") + " for the writer")
                .toList();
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
            case "minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties" -> order <= 0;
            default -> order >= 0;
        };
    }

    /** The division of numbers with very different exponents would take minutes. */
    private static boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        return divisor.signum() != 0
                && Math.abs((long) number.scale() - divisor.scale()) <= 1_000
                && number.remainder(divisor).signum() == 0;
    }

    /** {@return the first value of the writer's {@code enum} or {@code const} that the reader lacks} For Confluent, 1 and 1.0 are two values. */
    static List<Obstacle> obstaclesInValues(Shape reader, Shape writer) {
        Set<JsonNode> read = valuesOf(reader);
        return valuesOf(writer).stream()
                .filter(value -> !read.contains(value))
                .limit(1)
                .<Obstacle>map(value -> () -> "/" + reader.words() + " of the reader lacks the value " + value)
                .toList();
    }

    private static Set<JsonNode> valuesOf(Shape shape) {
        return shape.kind() == Kind.CONST
                ? Set.of(shape.schema().get("const"))
                : shape.schema().get("enum").valueStream().collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
