package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Those keywords of a schema that belong together, such as all keywords for strings. A schema with several such groups has the shape {@link Kind#PARTS}.
 *
 * @param type the name in {@code type} that demands this kind of value; empty if values of other types pass
 */
record Shape(Subschema schema, Kind kind, String type) {

    /** A kind that has keywords is present in each schema with one of them. */
    enum Kind {
        ANYTHING,
        NOTHING,
        NULL,
        BOOLEAN,
        STRING("minLength", "maxLength", "pattern", "format"),
        NUMBER("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
        ARRAY(
                "items",
                "prefixItems",
                "additionalItems",
                "unevaluatedItems",
                "minItems",
                "maxItems",
                "uniqueItems",
                "contains"),
        OBJECT(
                "properties",
                "patternProperties",
                "additionalProperties",
                "unevaluatedProperties",
                "required",
                "minProperties",
                "maxProperties",
                "propertyNames",
                "dependencies",
                "dependentRequired",
                "dependentSchemas"),
        ENUM("enum"),
        CONST("const"),
        NOT("not"),
        CONDITION("if", "then", "else"),
        REFERENCE(Subschema.REF),
        ALL_OF("allOf"),
        ANY_OF("anyOf"),
        ONE_OF("oneOf"),
        /** A list in {@code type}. */
        TYPES,
        PARTS;

        @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
        private final List<String> keywords;

        Kind(String... keywords) {
            this.keywords = List.of(keywords);
        }

        static boolean anyHas(String keyword) {
            return Stream.of(values()).anyMatch(kind -> kind.keywords.contains(keyword));
        }

        private static Kind ofType(String type) {
            return switch (type) {
                case "null" -> NULL;
                case "boolean" -> BOOLEAN;
                case "string" -> STRING;
                case "integer", "number" -> NUMBER;
                case "array" -> ARRAY;
                case "object" -> OBJECT;
                default -> throw RegistryException.invalidSchema("JSON Schema has no type " + type);
            };
        }
    }

    /** {@return the shape of a whole schema} A {@code $ref} is not followed. */
    static Shape of(Subschema schema) {
        List<Shape> parts = partsOf(schema);
        return parts.size() == 1
                ? parts.getFirst()
                : new Shape(schema, schema.isFalse() ? Kind.NOTHING : parts.isEmpty() ? Kind.ANYTHING : Kind.PARTS, "");
    }

    // Reference schema-registry#json-schema: The compatibility check covers the keywords of the drafts 4 to 2020-12.
    // Only `$dynamicRef` and `$recursiveRef` are unsupported, and get the status 501. The check ignores a keyword that
    // the schema's own draft lacks.
    private static List<Shape> partsOf(Subschema schema) {
        if (schema.has("$dynamicRef") || schema.has("$recursiveRef")) {
            throw RegistryException.lacks(
                    "a comparison of JSON Schemas with $dynamicRef or $recursiveRef (expected: $ref, or the level NONE)");
        }
        List<Shape> types = typesOf(schema);
        List<Shape> parts =
                new ArrayList<>(schema.get("type").isArray() ? List.of(new Shape(schema, Kind.TYPES, "")) : types);
        Set<Kind> others = EnumSet.allOf(Kind.class);
        types.forEach(typed -> others.remove(typed.kind()));
        for (Kind kind : others) {
            for (String keyword : kind.keywords) {
                if (schema.has(keyword)) {
                    parts.add(new Shape(schema, kind, ""));
                    break;
                }
            }
        }
        return parts;
    }

    private static List<Shape> typesOf(Subschema schema) {
        JsonNode type = schema.get("type");
        return (type.isTextual() ? Stream.of(type) : type.valueStream())
                .map(name -> new Shape(schema, Kind.ofType(name.asText()), name.asText()))
                .toList();
    }

    /** {@return whether the shape stands for its whole schema, and not for one part or one of several types} */
    boolean isWhole() {
        return equals(of(schema));
    }

    /** {@return whether a keyword of the schema belongs to this part of it} */
    boolean owns(String keyword) {
        return kind == Kind.TYPES
                ? typesOf(schema).stream().anyMatch(typed -> typed.owns(keyword))
                : kind.keywords.contains(keyword) || (keyword.equals("type") && !type.isEmpty());
    }

    /** {@return whether a value must fit each member} */
    boolean isIntersection() {
        return kind == Kind.ALL_OF || kind == Kind.PARTS;
    }

    boolean isInteger() {
        return type.equals("integer");
    }

    boolean hasMembers() {
        return isIntersection() || kind == Kind.ANY_OF || kind == Kind.ONE_OF || kind == Kind.TYPES;
    }

    /** {@return whether the shape combines nothing, or only one member} */
    boolean isSingle() {
        return switch (kind) {
            case PARTS -> false;
            case TYPES -> schema.get("type").size() == 1;
            case ALL_OF, ANY_OF, ONE_OF -> schema.get(kind.keywords.getFirst()).size() == 1;
            default -> true;
        };
    }

    /** {@return the shapes that this shape combines} */
    List<Shape> members() {
        if (kind == Kind.PARTS || kind == Kind.TYPES) {
            return kind == Kind.PARTS ? partsOf(schema) : typesOf(schema);
        }
        Set<JsonNode> seen = new LinkedHashSet<>();
        return schema.children(kind.keywords.getFirst()).stream()
                .map(Shape::of)
                .filter(member -> seen.add(member.schema.node()) || member.isRepeatable())
                .toList();
    }

    /** Before draft 2019, chance decides whether Confluent merges two equal members that have several parts. */
    private boolean isRepeatable() {
        return kind == Kind.PARTS && schema.draft().isBefore2019();
    }

    /** {@return the path from the schema to the members} */
    String pathToMembers() {
        return kind.keywords.isEmpty() ? "" : "/" + kind.keywords.getFirst();
    }

    /** {@return the shape in a few words, for a message} */
    String words() {
        return switch (kind) {
            case ANYTHING, NOTHING -> kind.name().toLowerCase(Locale.ROOT);
            case TYPES -> "the types " + schema.get("type");
            case PARTS ->
                String.join(" and ", members().stream().map(Shape::words).toList());
            default ->
                type.isEmpty()
                        ? String.join(
                                ", ", kind.keywords.stream().filter(schema::has).toList())
                        : "the type " + type;
        };
    }
}
