package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.format.Obstacle;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares the properties of two schemas for objects. */
final class ObjectRules {

    private static final String PROPERTIES = "properties";
    private static final String PATTERNS = "patternProperties";
    private static final String ADDITIONAL = "additionalProperties";
    private static final String UNEVALUATED = "unevaluatedProperties";

    private final JsonComparison comparison;
    private final NamePatterns patterns;
    private final Subschema reader;
    private final Subschema writer;
    private final List<Obstacle> obstacles = new ArrayList<>();

    ObjectRules(JsonComparison comparison, NamePatterns patterns, Subschema reader, Subschema writer) {
        this.comparison = comparison;
        this.patterns = patterns;
        this.reader = reader;
        this.writer = writer;
    }

    List<Obstacle> obstacles() {
        Set<String> names = new TreeSet<>(namesIn(reader, PROPERTIES));
        names.addAll(namesIn(writer, PROPERTIES));
        names.forEach(name -> obstacles.addAll(Obstacle.below("/properties/" + name, obstaclesOfProperty(name))));
        compareRequired();
        comparePatterns();
        compareRest();
        compareDependencies();
        obstacles.addAll(comparison.obstaclesIn("propertyNames", reader, writer));
        return obstacles;
    }

    private static List<String> namesIn(Subschema schema, String keyword) {
        return schema.get(keyword).propertyStream().map(Map.Entry::getKey).toList();
    }

    private List<Obstacle> obstaclesOfProperty(String name) {
        List<Subschema> read = schemasOf(reader, name);
        List<Subschema> written = schemasOf(writer, name);
        if ((!reader.get(PATTERNS).isEmpty()
                        || !reader.child(UNEVALUATED).withoutTrue().isMissing())
                && read.getFirst().isMissing()
                && !written.getFirst().isFalse()) {
            // Confluent takes an object with one of these keywords for closed, unless it has a schema for the remaining
            // properties.
            return List.of(() -> " is missing for the reader, which has patternProperties or unevaluatedProperties");
        }
        List<Obstacle> ofFirst = comparison.obstacles(read.getFirst(), written.getFirst());
        boolean fitsFurtherPatterns = read.stream()
                .skip(1)
                .allMatch(further -> written.stream()
                        .anyMatch(each -> comparison.obstacles(further, each).isEmpty()));
        return ofFirst.isEmpty() && !fitsFurtherPatterns
                ? List.of(() -> " does not fit the patternProperties of the reader")
                : ofFirst;
    }

    /** {@return all schemas that a property must fit; its own schema is first} */
    private List<Subschema> schemasOf(Subschema object, String name) {
        List<Subschema> all = Stream.concat(
                        Stream.ofNullable(object.get(PROPERTIES).get(name)),
                        object.get(PATTERNS)
                                .propertyStream()
                                .filter(pattern -> patterns.matches(pattern.getKey(), name))
                                .map(Map.Entry::getValue))
                .map(object::at)
                .toList();
        return all.isEmpty() ? List.of(restOf(object)) : all;
    }

    // Reference schema-registry#json-schema: A new optional property is incompatible if the old schema allows
    // additional properties: an old document may have this property with another type. A removed property is
    // incompatible if `additionalProperties` is false.
    /** {@return the schema of each property without a name or a pattern} In an open object, it accepts everything. So a new property narrows the object. */
    private static Subschema restOf(Subschema object) {
        return object.child(object.has(ADDITIONAL) ? ADDITIONAL : UNEVALUATED).withoutTrue();
    }

    private static boolean isOpen(Subschema object) {
        return restOf(object).isMissing();
    }

    // Reference schema-registry#risky-changes-that-the-registry-accepts: A property with a `default` becomes required.
    /** Confluent's deserializers fill in a default, so a property with a default may become required. */
    private void compareRequired() {
        Set<String> written = Subschema.texts(writer.get("required"));
        for (String name : new TreeSet<>(Subschema.texts(reader.get("required")))) {
            boolean isNew =
                    reader.get(PROPERTIES).has(name) && !writer.get(PROPERTIES).has(name);
            boolean hasDefault = reader.at(reader.get(PROPERTIES).path(name)).has("default");
            boolean isWritten = written.contains(name);
            boolean isOpen = isOpen(writer) && writer.get(PATTERNS).isEmpty();
            if (!(isNew ? (isOpen ? isWritten : hasDefault) : isWritten || hasDefault)) {
                obstacles.add(() -> "/required of the reader has " + name + ", which the writer may leave out");
            }
        }
    }

    private void comparePatterns() {
        JsonNode read = reader.get(PATTERNS);
        JsonNode written = writer.get(PATTERNS);
        for (String pattern : namesIn(reader, PATTERNS)) {
            List<Subschema> sources = new ArrayList<>();
            if (written.has(pattern)) {
                sources.add(writer.at(written.path(pattern)));
            } else {
                sources.add(restOf(writer));
                namesIn(writer, PATTERNS).stream()
                        .filter(other -> patterns.mayOverlap(pattern, other))
                        .forEach(other -> sources.add(writer.at(written.path(other))));
            }
            sources.forEach(source -> compare(PATTERNS + "/" + pattern, reader.at(read.path(pattern)), source));
        }
        namesIn(writer, PATTERNS).stream()
                .filter(pattern -> !read.has(pattern))
                .forEach(
                        pattern -> compare(PATTERNS + "/" + pattern, restOf(reader), writer.at(written.path(pattern))));
    }

    private void compareRest() {
        for (String keyword : List.of(ADDITIONAL, UNEVALUATED)) {
            obstacles.addAll(comparison.obstaclesInRest(keyword, reader.child(keyword), writer.child(keyword)));
        }
        if (reader.has(ADDITIONAL) || isOpen(reader)) {
            return;
        }
        if (writer.has(ADDITIONAL)) {
            compare(UNEVALUATED, restOf(reader), restOf(writer));
        }
        Set<String> lost = evaluatedNames(writer, new LinkedHashSet<>(), new TreeSet<>());
        lost.removeAll(evaluatedNames(reader, new LinkedHashSet<>(), new TreeSet<>()));
        lost.stream()
                .filter(name -> !writer.get(PROPERTIES).has(name))
                .forEach(name ->
                        obstacles.add(() -> "/" + UNEVALUATED + " applies to " + name + " only for the reader"));
    }

    /** {@code unevaluatedProperties} also spares the properties of the schemas that apply to the same object. */
    private Set<String> evaluatedNames(Subschema object, Set<Subschema> seen, Set<String> names) {
        if (seen.add(object)) {
            comparison.countStep();
            names.addAll(namesIn(object, PROPERTIES));
            Stream.of(
                            Stream.of("allOf", "anyOf", "oneOf", "dependentSchemas")
                                    .flatMap(keyword -> object.children(keyword).stream()),
                            Stream.of("if", "then", "else").map(object::child),
                            object.has(Subschema.REF) ? Stream.of(object.target()) : Stream.<Subschema>empty())
                    .flatMap(inner -> inner)
                    .toList()
                    .forEach(inner -> evaluatedNames(inner, seen, names));
        }
        return names;
    }

    // Reference schema-registry#schemas-and-their-changes: Our registry can check the compatibility of two kinds of
    // JSON Schema on which Confluent throws an exception. In the first, `dependencies` mixes lists and schemas inside a
    // combination such as `oneOf`. In the second, `items` is a list in draft 2019-09.
    /** Older drafts have lists of names and schemas in one keyword. */
    private void compareDependencies() {
        for (String keyword : List.of("dependencies", "dependentRequired", "dependentSchemas")) {
            for (String name : namesIn(reader, keyword)) {
                JsonNode read = reader.get(keyword).path(name);
                JsonNode written = Stream.of(
                                keyword, "dependencies", read.isArray() ? "dependentRequired" : "dependentSchemas")
                        .map(each -> writer.get(each).path(name))
                        .filter(each -> !each.isMissingNode())
                        .findFirst()
                        .orElse(writer.anything().node());
                if (!read.isArray() && !written.isArray() && !written.isMissingNode()) {
                    compare(keyword + "/" + name, reader.at(read), writer.at(written));
                } else if (!read.isArray() || !Subschema.texts(written).containsAll(Subschema.texts(read))) {
                    obstacles.add(
                            () -> "/" + keyword + "/" + name + " demands more for the reader than for the writer");
                }
            }
        }
    }

    private void compare(String path, Subschema read, Subschema written) {
        obstacles.addAll(Obstacle.below("/" + path, comparison.obstacles(read, written)));
    }
}
