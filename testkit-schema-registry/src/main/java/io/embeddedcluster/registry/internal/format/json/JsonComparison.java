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
    private static final List<Obstacle> UNLIMITED_WRITER =
            List.of(() -> " can be anything for the writer, but not for the reader");

    private final Verdicts<Shape> verdicts = new Verdicts<>(this::compare);
    private final Map<Subschema, Shape> shapes = new LinkedHashMap<>();
    private final Map<Shape, List<Shape>> members = new LinkedHashMap<>();
    private final NamePatterns patterns = new NamePatterns(verdicts);

    /** {@return the reasons why the reader refuses some documents} */
    List<Obstacle> obstacles(Subschema reader, Subschema writer) {
        Shape read = shapeOf(reader);
        // Confluent does not search a new schema for an alternative that accepts everything.
        return writer.isMissing() && read.kind() != Kind.ANYTHING && read.kind() != Kind.NOTHING
                ? UNLIMITED_WRITER
                : obstacles(read, shapeOf(writer));
    }

    /** {@return the obstacles between the values of one keyword} */
    List<Obstacle> obstaclesIn(String keyword, Subschema reader, Subschema writer) {
        return Obstacle.below("/" + keyword, obstacles(reader.child(keyword), writer.child(keyword)));
    }

    /** {@return the obstacles in a keyword for the remaining properties or items} Confluent refuses a new schema there, even an empty schema. */
    List<Obstacle> obstaclesInRest(String keyword, Subschema read, Subschema written) {
        boolean isNew = keyword.startsWith("unevaluated")
                ? !read.isMissing() && written.isMissing()
                : read.node().isObject() && written.withoutTrue().isMissing();
        return Obstacle.below(
                "/" + keyword, isNew ? List.of(() -> " has a schema only for the reader") : obstacles(read, written));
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
            return List.of(() -> " is not allowed for the reader");
        } else if (reader.hasMembers() || writer.hasMembers()) {
            return compareMembers(reader, writer);
        } else if (writer.kind() == Kind.ANYTHING) {
            return UNLIMITED_WRITER;
        } else if (LISTS_OF_VALUES.contains(reader.kind()) && LISTS_OF_VALUES.contains(writer.kind())) {
            countEntries(reader.schema(), writer.schema());
            return ValueRules.obstaclesInValues(reader, writer);
        } else if (reader.kind() != writer.kind()) {
            return isConnectBytes(reader) && isConnectBytes(writer) ? List.of() : mismatch(reader, writer);
        }
        boolean acceptsType = reader.type().isEmpty()
                || reader.type().equals(writer.type())
                || writer.type().equals("integer");
        return acceptsType
                ? compareKeywords(reader.kind(), reader.schema(), writer.schema())
                : mismatch(reader, writer);
    }

    private void countEntries(Subschema reader, Subschema writer) {
        verdicts.spendOnEntries(reader.entryCount() + writer.entryCount());
    }

    /** Kafka Connect writes a decimal as a string or as a number, and reads both. */
    private static boolean isConnectBytes(Shape shape) {
        return shape.schema().get("connect.type").asText().equals("bytes");
    }

    private static List<Obstacle> mismatch(Shape reader, Shape writer) {
        return List.of(() -> " has " + reader.words() + " for the reader, and " + writer.words() + " for the writer");
    }

    private List<Obstacle> compareKeywords(Kind kind, Subschema reader, Subschema writer) {
        countEntries(reader, writer);
        List<Obstacle> all = new ArrayList<>(ValueRules.obstacles(kind, reader, writer));
        switch (kind) {
            case OBJECT -> all.addAll(new ObjectRules(this, patterns, reader, writer).obstacles());
            case ARRAY -> all.addAll(new ArrayRules(this, reader, writer).obstacles());
            case NOT -> {
                if (!obstaclesIn("not", writer, reader).isEmpty()) {
                    all.add(() -> "/not excludes more for the reader than for the writer");
                }
            }
            case CONDITION -> {
                if (!obstaclesIn("if", reader, writer).isEmpty()
                        || !obstaclesIn("if", writer, reader).isEmpty()) {
                    all.add(() -> "/if has another condition for the reader than for the writer");
                }
                all.addAll(obstaclesIn("then", reader, writer));
                all.addAll(obstaclesIn("else", reader, writer));
            }
            default -> {}
        }
        return all;
    }

    /** A shape without members counts as its own only member. */
    private List<Obstacle> compareMembers(Shape reader, Shape writer) {
        List<Shape> read = membersOf(reader);
        List<Shape> written = membersOf(writer);
        List<Shape> flatRead = flattened(reader, read);
        List<Shape> flatWritten = flattened(writer, written);
        if (!mayCombine(
                reader,
                reader.isSingle() && flatRead.size() == 1,
                writer,
                writer.isSingle() && flatWritten.size() == 1)) {
            return mismatch(reader, writer);
        } else if (flatRead.equals(read) && flatWritten.equals(written)) {
            return pair(reader, read, writer, written);
        }
        List<Obstacle> ofWholeMembers = pair(
                reader,
                reader.kind() == Kind.PARTS ? List.of(reader) : read,
                writer,
                writer.kind() == Kind.PARTS ? List.of(writer) : written);
        return ofWholeMembers.isEmpty() ? pair(reader, flatRead, writer, flatWritten) : ofWholeMembers;
    }

    /** From draft 2019 on, Confluent takes each part of a member for a member of its own. That alone would let real conflicts pass, so both views must agree. */
    private List<Shape> flattened(Shape shape, List<Shape> ofShape) {
        verdicts.spendOnEntries(ofShape.size());
        return shape.schema().draft().isBefore2019() || !shape.hasMembers()
                ? ofShape
                : ofShape.stream()
                        .flatMap(member -> (member.kind() == Kind.PARTS ? membersOf(member) : List.of(member)).stream())
                        .toList();
    }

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
