package io.embeddedcluster.registry.internal.format.json;

import io.embeddedcluster.registry.internal.format.Obstacle;
import io.embeddedcluster.registry.internal.format.Verdicts;
import io.embeddedcluster.registry.internal.format.json.Shape.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a reader's schema accepts each document that a writer's schema accepts.
 *
 * <p>Confluent's registry compares only shapes of the same kind, so it refuses some harmless changes, such as from an {@code enum} of strings to the type
 * {@code string}. This comparison refuses them too, because a test must not pass with a schema that production refuses.
 *
 * @spec https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/serdes-json.html
 */
final class JsonComparison {

    private static final Set<Kind> LISTS_OF_VALUES = Set.of(Kind.ENUM, Kind.CONST);
    private static final List<Obstacle> NOT_ALLOWED = List.of(() -> " is not allowed for the reader");
    private static final List<Obstacle> UNLIMITED_WRITER =
            List.of(() -> " can be anything for the writer, but not for the reader");

    private final Verdicts<Shape> verdicts = new Verdicts<>(this::compare);
    private final Map<Subschema, Shape> shapes = new LinkedHashMap<>();
    private final Map<Shape, List<Shape>> members = new LinkedHashMap<>();
    private final MergedMembers merged = new MergedMembers();
    private final NamePatterns patterns = new NamePatterns(verdicts);

    // Reference schema-registry#json-schema: As a rule, two schemas are compatible only if the reader's schema accepts
    // each document that the writer's schema allows.
    /** {@return the reasons why the reader refuses some documents} */
    List<Obstacle> obstacles(Subschema reader, Subschema writer) {
        Shape read = shapeOf(reader);
        if (read.kind() == Kind.NOTHING && writer.has(Subschema.REF)) {
            return NOT_ALLOWED; // Confluent does not look whether the reference leads to the schema false.
        }
        // Confluent does not search a new schema for an alternative that accepts everything.
        return writer.isMissing() && read.kind() != Kind.ANYTHING && read.kind() != Kind.NOTHING
                ? UNLIMITED_WRITER
                : obstacles(read, shapeOf(writer));
    }

    /** {@return the obstacles between the values of one keyword} */
    List<Obstacle> obstaclesIn(String keyword, Subschema reader, Subschema writer) {
        return Obstacle.below("/" + keyword, obstacles(reader.child(keyword), writer.child(keyword)));
    }

    // Reference schema-registry#harmless-changes-that-the-registry-refuses: `items: {}` or `additionalProperties: {}`
    // is added.
    /** {@return the obstacles in a keyword for the remaining properties or items} Confluent refuses a new schema there, even an empty schema. */
    List<Obstacle> obstaclesInRest(String keyword, Subschema read, Subschema written) {
        boolean isUnevaluated = keyword.startsWith("unevaluated");
        boolean isNew = isUnevaluated
                ? !read.isMissing() && written.isMissing()
                : read.node().isObject() && written.withoutTrue().isMissing();
        Subschema limit = isUnevaluated && shapeOf(written).kind() == Kind.ANYTHING ? written.anything() : written;
        return Obstacle.below(
                "/" + keyword, isNew ? List.of(() -> " has a schema only for the reader") : obstacles(read, limit));
    }

    /** Counts work that compares no schemas. */
    void countStep() {
        verdicts.spend(1);
    }

    private Shape shapeOf(Subschema schema) {
        return shapes.computeIfAbsent(schema, Shape::of);
    }

    private List<Obstacle> obstacles(Shape reader, Shape writer) {
        return reader.kind() == Kind.ANYTHING || writer.kind() == Kind.NOTHING
                ? List.of()
                : verdicts.on(resolved(reader), resolved(writer));
    }

    private Shape resolved(Shape shape) {
        Shape present = shape;
        while (present.kind() == Kind.REFERENCE) {
            verdicts.spend(1);
            present = shapeOf(present.schema().target());
        }
        return present;
    }

    private List<Obstacle> compare(Shape reader, Shape writer) {
        if (reader.kind() == Kind.ANYTHING || writer.kind() == Kind.NOTHING) {
            return List.of();
        } else if (reader.kind() == Kind.NOTHING) {
            return NOT_ALLOWED;
        } else if (reader.hasMembers() || writer.hasMembers()) {
            return compareMembers(reader, writer);
        } else if (LISTS_OF_VALUES.contains(reader.kind()) && LISTS_OF_VALUES.contains(writer.kind())) {
            countEntries(reader.schema(), writer.schema());
            return ValueRules.obstaclesInValues(reader, writer);
        } else if (reader.kind() != writer.kind() && isConnectBytes(reader) && isConnectBytes(writer)) {
            return List.of();
        } else if (writer.kind() == Kind.ANYTHING) {
            return UNLIMITED_WRITER;
        } else if (reader.kind() != writer.kind() || (reader.isInteger() && !writer.isInteger())) {
            return mismatch(reader, writer);
        }
        // The keywords of a type imply this type for Confluent, so a schema with properties may get "type": "object".
        // Reference schema-registry#risky-changes-that-the-registry-accepts: You add the `type` that the other keywords
        // imply, such as `type: object` beside `properties`.
        List<Obstacle> all = compareKeywords(reader.kind(), reader.schema(), writer.schema());
        return all.isEmpty() ? compareWithoutOverlooked(reader, writer) : all;
    }

    private List<Obstacle> compareWithoutOverlooked(Shape reader, Shape writer) {
        Subschema read = OverlookedKeywords.removedFrom(reader);
        Subschema written = OverlookedKeywords.removedFrom(writer);
        return read.equals(reader.schema()) && written.equals(writer.schema())
                ? List.of()
                : compareKeywords(reader.kind(), read, written).stream()
                        .map(obstacle -> OverlookedKeywords.explained(
                                obstacle, writer.schema().draft()))
                        .toList();
    }

    private void countEntries(Subschema reader, Subschema writer) {
        verdicts.spendOnEntries(reader.entryCount() + writer.entryCount());
    }

    // Reference schema-registry#risky-changes-that-the-registry-accepts: You change the `type` of a schema that Kafka
    // Connect has marked with `connect.type: bytes`.
    /** Kafka Connect writes a decimal as a string or as a number, and reads both. The mark does not excuse a change of one part among several. */
    private static boolean isConnectBytes(Shape shape) {
        return shape.schema().get("connect.type").asText().equals("bytes") && shape.isWhole();
    }

    // Reference schema-registry#harmless-changes-that-the-registry-refuses: An `enum` becomes `type: string`.
    private static List<Obstacle> mismatch(Shape reader, Shape writer) {
        return List.of(() -> " has " + reader.words() + " for the reader, and " + writer.words() + " for the writer");
    }

    // Reference schema-registry#schemas-and-their-changes: Our registry refuses some changes that make a JSON Schema
    // stricter, although Confluent accepts them. These changes are a changed `if`, and a stricter `patternProperties`,
    // `propertyNames`, `contains`, `then` or `else`.
    private List<Obstacle> compareKeywords(Kind kind, Subschema reader, Subschema writer) {
        countEntries(reader, writer);
        List<Obstacle> all = new ArrayList<>(ValueRules.obstacles(kind, reader, writer));
        switch (kind) {
            case OBJECT -> all.addAll(new ObjectRules(this, patterns, reader, writer).obstacles());
            case ARRAY -> all.addAll(new ArrayRules(this, reader, writer).obstacles());
            case NOT -> {
                if (!obstaclesIn("not", /* reader= */ writer, /* writer= */ reader)
                        .isEmpty()) {
                    all.add(() -> "/not excludes more for the reader than for the writer");
                }
            }
            case CONDITION -> all.addAll(reader.has("if") ? compareConditions(reader, writer) : List.of());
            default -> {}
        }
        return all;
    }

    private List<Obstacle> compareConditions(Subschema reader, Subschema writer) {
        List<Obstacle> all = new ArrayList<>();
        if (!writer.has("if")
                || !obstaclesIn("if", reader, writer).isEmpty()
                || !obstaclesIn("if", writer, reader).isEmpty()) {
            all.add(() -> "/if has another condition for the reader than for the writer");
        }
        all.addAll(obstaclesIn("then", reader, writer));
        all.addAll(obstaclesIn("else", reader, writer));
        return all;
    }

    // Reference schema-registry#risky-changes-that-the-registry-accepts: An alternative of a `oneOf` allows more values
    // than before, even if a value then matches two alternatives.
    // Reference schema-registry#schemas-and-their-changes: If two alternatives of a JSON Schema (as in a `oneOf`) are
    // equal or nearly equal, Confluent's compatibility check can give varying results. In rare cases, Confluent refuses
    // a change of such a schema that our registry accepts.
    /**
     * A shape without members counts as its own only member. Confluent splits and merges members. Its view alone would let real conflicts pass, so the members
     * must also fit as they are written.
     */
    private List<Obstacle> compareMembers(Shape reader, Shape writer) {
        List<Shape> read = membersOf(reader);
        List<Shape> written = membersOf(writer);
        List<Shape> mergedRead = merged.of(reader);
        List<Shape> mergedWritten = merged.of(writer);
        verdicts.spendOnEntries(read.size() + written.size());
        if (!mayCombine(
                reader,
                reader.isSingle() && mergedRead.size() == 1,
                writer,
                writer.isSingle() && mergedWritten.size() == 1)) {
            return mismatch(reader, writer);
        } else if (mergedRead.equals(read) && mergedWritten.equals(written)) {
            return pair(reader, read, writer, written);
        }
        List<Obstacle> asWritten = pair(
                reader,
                reader.kind() == Kind.PARTS && writer.kind() != Kind.PARTS ? List.of(reader) : read,
                writer,
                writer.kind() == Kind.PARTS && reader.kind() != Kind.PARTS ? List.of(writer) : written);
        return asWritten.isEmpty() ? pair(reader, mergedRead, writer, mergedWritten) : asWritten;
    }

    // Reference schema-registry#harmless-changes-that-the-registry-refuses: Two alternatives of a `oneOf` or `anyOf`
    // are merged into one.
    /** Each member of the shorter list needs its own partner in the longer list. */
    private List<Obstacle> pair(Shape reader, List<Shape> read, Shape writer, List<Shape> written) {
        boolean needsEachRead = reader.isIntersection() || read.size() == 1;
        boolean needsEachWritten = !writer.isIntersection() || written.size() == 1;
        String path = (reader.hasMembers() ? reader : writer).pathToMembers();
        if (read.size() == 1 && written.size() == 1) {
            return Obstacle.below(path, obstacles(read.getFirst(), written.getFirst()));
        } else if (read.size() > written.size() ? needsEachRead : needsEachWritten && written.size() > read.size()) {
            return List.of(() -> path + " has " + read.size() + " members for the reader, and " + written.size()
                    + " for the writer");
        }
        verdicts.spend(Math.max(read.size(), written.size()));
        boolean leadsWriter = written.size() <= read.size();
        List<Shape> leading = leadsWriter ? written : read;
        List<Shape> partners = leadsWriter ? read : written;
        Pairing.Rule rule = (lead, partner) -> leadsWriter
                ? obstacles(partners.get(partner), leading.get(lead))
                : obstacles(leading.get(lead), partners.get(partner));
        Pairing pairing = new Pairing(partners.size(), rule);
        for (int index = 0; index < leading.size(); index++) {
            if (!pairing.add(index)) {
                return unpaired(path, leading.get(index), leadsWriter, pairing.obstaclesOfNearest(index));
            }
        }
        return List.of();
    }

    // Reference schema-registry#harmless-changes-that-the-registry-refuses: A list of types, or an `anyOf`, becomes a
    // `oneOf`.
    /** {@return whether the reader's way to combine its members is at least as wide as the writer's way} */
    private static boolean mayCombine(Shape reader, boolean readsOne, Shape writer, boolean writesOne) {
        boolean isUnion = reader.kind() == Kind.ANY_OF || reader.kind() == Kind.TYPES;
        if (isUnion && writer.hasMembers()) {
            return true;
        } else if (readsOne || writesOne) {
            return (readsOne || !reader.isIntersection() || writer.isIntersection())
                    && (writesOne || writer.isIntersection() || reader.kind() == writer.kind());
        }
        return reader.kind() == writer.kind() || (reader.isIntersection() && writer.isIntersection());
    }

    private List<Shape> membersOf(Shape shape) {
        return shape.hasMembers() ? members.computeIfAbsent(shape, Shape::members) : List.of(shape);
    }

    private static List<Obstacle> unpaired(String path, Shape member, boolean isOfWriter, List<Obstacle> ofNearest) {
        return List.of(() -> path + " has no counterpart in the " + (isOfWriter ? "reader" : "writer")
                + " for the member with " + member.words()
                + (ofNearest.isEmpty()
                        ? ""
                        : " (the first free member differs: ."
                                + ofNearest.getFirst().text() + ")"));
    }
}
