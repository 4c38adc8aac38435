package io.embeddedcluster.registry.internal.format.json;

import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a reader's schema accepts each document that a writer's schema accepts. Each constraint of the reader needs a constraint of the writer that
 * is at least as narrow. A keyword without a rule must be the same in both schemas, or the comparison has no result.
 */
final class JsonComparison {

    private static final String PROPERTIES = "properties";
    private static final String ADDITIONAL = "additionalProperties";
    private static final String ITEMS = "items";
    private static final List<String> CHOICES = List.of("oneOf", "anyOf");

    /** These keywords change the meaning of their neighbours, or depend on them. */
    private static final Pattern ENTANGLED = Pattern.compile(
            "\\$.*|patternProperties|prefixItems|additionalItems|unevaluated.*|if|then|else|(min|max)Contains");

    private static final int MOST_STEPS = 1_000_000;

    /** A pair on the present path counts as compatible, because a schema can contain itself. */
    private final Set<List<Subschema>> path = new LinkedHashSet<>();

    private int stepCount;

    /** @param doubts the differences that no rule can judge */
    private record Result(List<String> obstacles, List<String> doubts) {

        Result() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    /** {@return the reasons why the reader refuses some documents} Throws a {@link RegistryException} if there is no such reason, but a doubt. */
    List<String> obstacles(Subschema reader, Subschema writer) {
        Result result = new Result();
        compare(reader, writer, "#", result);
        if (result.obstacles().isEmpty() && !result.doubts().isEmpty()) {
            throw RegistryException.lacks("a comparison of this change of a JSON Schema: "
                    + String.join("; ", result.doubts()) + " (expected: no such change, or the level NONE)");
        }
        return result.obstacles();
    }

    private void compare(Subschema givenReader, Subschema givenWriter, String place, Result result) {
        if (++stepCount > MOST_STEPS) {
            throw RegistryException.lacks("a comparison of JSON Schemas with more than " + MOST_STEPS + " steps");
        }
        Subschema reader = givenReader.resolved();
        Subschema writer = givenWriter.resolved();
        List<Subschema> pair = List.of(reader, writer);
        boolean acceptsAll = reader.constraints().isEmpty() && !reader.acceptsNothing();
        if (acceptsAll || writer.acceptsNothing() || SameSchemas.are(reader, writer) || !path.add(pair)) {
            return;
        }
        if (reader.acceptsNothing()) {
            result.obstacles().add(place + " is not allowed for the reader");
        } else if (writer.constraints().isEmpty()) {
            result.obstacles().add(place + " can be anything for the writer, but not for the reader");
        } else if (choiceOf(writer).isPresent()) {
            writer.children(choiceOf(writer).orElseThrow()).forEach(branch -> compare(reader, branch, place, result));
        } else if (choiceOf(reader).isPresent()) {
            compareWithBranches(reader.children(choiceOf(reader).orElseThrow()), writer, place, result);
        } else {
            compareKeywords(reader, writer, place, result);
        }
        path.remove(pair);
    }

    /** {@return the keyword of a schema that is nothing but a choice} */
    private static Optional<String> choiceOf(Subschema schema) {
        return CHOICES.stream()
                .filter(keyword -> schema.constraints().equals(Set.of(keyword)))
                .findFirst();
    }

    private void compareWithBranches(List<Subschema> branches, Subschema writer, String place, Result result) {
        List<String> doubts = new ArrayList<>();
        for (Subschema branch : branches) {
            Result ofBranch = new Result();
            compare(branch, writer, place, ofBranch);
            if (ofBranch.obstacles().isEmpty() && ofBranch.doubts().isEmpty()) {
                return;
            } else if (ofBranch.obstacles().isEmpty()) {
                doubts.addAll(ofBranch.doubts());
            }
        }
        result.doubts().addAll(doubts);
        if (doubts.isEmpty()) {
            result.obstacles().add(place + " has no alternative in the reader that accepts " + writer.node());
        }
    }

    private void compareKeywords(Subschema reader, Subschema writer, String place, Result result) {
        Set<String> keywords = new TreeSet<>(reader.constraints());
        keywords.addAll(writer.constraints());
        List<String> unknown = keywords.stream()
                .filter(keyword -> !canJudge(keyword, reader, writer))
                .toList();
        if (!unknown.isEmpty()) {
            result.doubts().add(place + " differs and has " + String.join(", ", unknown));
            return;
        }
        for (String keyword : reader.constraints()) {
            if (!ValueRules.accepts(keyword, reader, writer).orElse(true)) {
                result.obstacles()
                        .add(place + "/" + keyword + " is " + reader.get(keyword) + " for the reader, and "
                                + (writer.has(keyword) ? writer.get(keyword) : "missing") + " for the writer");
            }
        }
        Set<String> names = new TreeSet<>();
        Stream.of(reader, writer)
                .flatMap(schema -> schema.get(PROPERTIES).propertyStream())
                .forEach(property -> names.add(property.getKey()));
        names.forEach(
                name -> compare(property(reader, name), property(writer, name), place + "/properties/" + name, result));
        for (String keyword : List.of(ADDITIONAL, ITEMS)) {
            compare(reader.at(reader.get(keyword)), writer.at(writer.get(keyword)), place + "/" + keyword, result);
        }
    }

    private static boolean canJudge(String keyword, Subschema reader, Subschema writer) {
        return switch (keyword) {
            case PROPERTIES, ADDITIONAL -> true;
            case ITEMS -> !reader.get(ITEMS).isArray() && !writer.get(ITEMS).isArray();
            default ->
                ValueRules.accepts(keyword, reader, writer).isPresent()
                        || (!ENTANGLED.matcher(keyword).matches() && SameSchemas.in(keyword, reader, writer));
        };
    }

    /** An open object accepts each value for a property that it does not name. So a new property narrows it. */
    private static Subschema property(Subschema object, String name) {
        return object.at(
                object.get(PROPERTIES).has(name) ? object.get(PROPERTIES).path(name) : object.get(ADDITIONAL));
    }
}
