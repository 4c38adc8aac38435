package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares the keywords that have no schemas inside. Each rule says whether the reader accepts all that the same keyword of the writer accepts. */
final class ValueRules {

    private static final Set<String> LOWER_BOUNDS =
            Set.of("minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties");
    private static final Set<String> UPPER_BOUNDS =
            Set.of("maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxProperties");

    /** JSON Schema takes 1 and 1.0 for one value. */
    private static final Comparator<JsonNode> BY_VALUE = (one, other) -> one.isNumber() && other.isNumber()
            ? one.decimalValue().compareTo(other.decimalValue())
            : one.equals(other) ? 0 : 1;

    private ValueRules() {}

    /** {@return whether the reader's value of a keyword is wide enough; empty if no rule knows the keyword} */
    static Optional<Boolean> accepts(String keyword, Subschema reader, Subschema writer) {
        JsonNode read = reader.get(keyword);
        JsonNode written = writer.get(keyword);
        if (LOWER_BOUNDS.contains(keyword) || UPPER_BOUNDS.contains(keyword)) {
            return Optional.of(
                    read.isNumber()
                            ? written.isNumber()
                                    && (LOWER_BOUNDS.contains(keyword) ? BY_VALUE : BY_VALUE.reversed())
                                                    .compare(read, written)
                                            <= 0
                            : !read.booleanValue()
                                    || written.booleanValue()); // In draft 4, an exclusive bound is a flag.
        }
        return switch (keyword) {
            case "type" -> Optional.of(acceptsTypes(reader, writer));
            case "enum", "const" ->
                Optional.of(acceptsValues(keyword.equals("enum") ? items(read) : List.of(read), writer));
            case "required" -> Optional.of(items(written).containsAll(items(read)));
            case "pattern" -> Optional.of(read.equals(written));
            case "uniqueItems" -> Optional.of(!read.booleanValue() || written.booleanValue());
            case "multipleOf" ->
                Optional.of(!read.isNumber()
                        || (written.isNumber() && isMultiple(written.decimalValue(), read.decimalValue())));
            default -> Optional.empty();
        };
    }

    /** The division of numbers with very different exponents would take minutes. */
    private static boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        return divisor.signum() != 0
                && Math.abs((long) number.scale() - divisor.scale()) <= 1_000
                && number.remainder(divisor).signum() == 0;
    }

    private static boolean acceptsTypes(Subschema reader, Subschema writer) {
        List<String> read = types(reader);
        return writer.has("type")
                && types(writer).stream()
                        .allMatch(type -> read.contains(type) || (type.equals("integer") && read.contains("number")));
    }

    private static List<String> types(Subschema schema) {
        return items(schema.get("type")).stream().map(JsonNode::asText).toList();
    }

    private static boolean acceptsValues(List<JsonNode> read, Subschema writer) {
        List<JsonNode> written = writer.has("const") ? List.of(writer.get("const")) : items(writer.get("enum"));
        return (writer.has("const") || writer.has("enum"))
                && written.stream().allMatch(value -> read.stream().anyMatch(known -> known.equals(BY_VALUE, value)));
    }

    private static List<JsonNode> items(JsonNode value) {
        return value.isArray() ? value.valueStream().toList() : value.isMissingNode() ? List.of() : List.of(value);
    }
}
