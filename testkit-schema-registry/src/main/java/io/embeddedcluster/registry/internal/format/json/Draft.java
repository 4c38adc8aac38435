package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.SpecificationVersion;
import java.util.Optional;
import java.util.stream.Stream;

/** A version of JSON Schema. It ignores the keywords of other versions. */
enum Draft {
    V4(SpecificationVersion.DRAFT_4),
    V6(SpecificationVersion.DRAFT_6),
    V7(SpecificationVersion.DRAFT_7),
    V2019(SpecificationVersion.DRAFT_2019_09),
    V2020(SpecificationVersion.DRAFT_2020_12);

    private final SpecificationVersion specification;

    Draft(SpecificationVersion specification) {
        this.specification = specification;
    }

    /** {@return the draft that the {@code $schema} of a document names} */
    static Optional<Draft> declaredIn(JsonNode root) {
        String id = plain(root.path("$schema").asText());
        return Stream.of(values())
                .filter(draft -> plain(draft.specification.getDialectId()).equals(id))
                .findFirst();
    }

    private static String plain(String id) {
        return id.replaceAll("^https?:|#$", "");
    }

    SpecificationVersion specification() {
        return specification;
    }

    /** {@return whether a {@code $ref} switches the keywords beside it off} */
    boolean isBefore2019() {
        return compareTo(V2019) < 0;
    }

    /** {@return whether Confluent has a check for this value of {@code format}} From draft 2019 on, it checks no format. */
    boolean checksFormat(String format) {
        return switch (format) {
            case "date-time", "email", "hostname", "ipv4", "ipv6", "uri" -> isBefore2019();
            case "json-pointer", "uri-reference", "uri-template" -> this == V6 || this == V7;
            case "date", "time", "regex", "relative-json-pointer" -> this == V7;
            default -> false;
        };
    }

    boolean knows(String keyword) {
        return switch (keyword) {
            case "const", "contains", "propertyNames" -> this != V4;
            case "if", "then", "else" -> compareTo(V7) >= 0;
            case "dependencies", "format" -> isBefore2019();
            case "dependentRequired",
                    "dependentSchemas",
                    "unevaluatedProperties",
                    "unevaluatedItems",
                    "prefixItems", // Confluent reads a schema of 2019 with the rules of 2020.
                    "$dynamicRef",
                    "$recursiveRef" -> !isBefore2019();
            case "additionalItems" -> this != V2020;
            default -> true;
        };
    }
}
