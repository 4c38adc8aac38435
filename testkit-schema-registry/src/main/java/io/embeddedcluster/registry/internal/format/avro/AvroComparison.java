package io.embeddedcluster.registry.internal.format.avro;

import io.embeddedcluster.registry.internal.format.Obstacle;
import io.embeddedcluster.registry.internal.format.Verdicts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.jspecify.annotations.Nullable;

// Reference schema-registry#avro: The registry gives the same results as Apache Avro's class `SchemaCompatibility`.
/**
 * Decides whether a reader's schema reads the data of a writer's schema. It gives the verdicts of Avro's {@link SchemaCompatibility}. That class
 * lists an obstacle once for each path to it, so forty records that each have two fields of the next record would fill the heap.
 *
 * @spec https://avro.apache.org/docs/1.12.0/specification/#schema-resolution
 */
final class AvroComparison {

    private static final Set<Schema.Type> NAMED = Set.of(Schema.Type.RECORD, Schema.Type.ENUM, Schema.Type.FIXED);

    /** The other types that read each type of a writer. */
    private static final Map<Schema.Type, Set<Schema.Type>> PROMOTIONS = Map.of(
            Schema.Type.INT, Set.of(Schema.Type.LONG, Schema.Type.FLOAT, Schema.Type.DOUBLE),
            Schema.Type.LONG, Set.of(Schema.Type.FLOAT, Schema.Type.DOUBLE),
            Schema.Type.FLOAT, Set.of(Schema.Type.DOUBLE),
            Schema.Type.STRING, Set.of(Schema.Type.BYTES),
            Schema.Type.BYTES, Set.of(Schema.Type.STRING));

    private final Verdicts<Part> verdicts =
            new Verdicts<>((reader, writer) -> compare(reader.schema(), writer.schema()));

    /** A schema as a key. The {@code equals} of a schema would visit all types inside of it. */
    private record Part(Schema schema) {

        @Override
        @SuppressWarnings("ReferenceEquality") // The parser makes one object for each named type.
        public boolean equals(@Nullable Object other) {
            return other instanceof Part that && that.schema == schema;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(schema);
        }
    }

    List<String> obstacles(Schema reader, Schema writer) {
        return below("#", reader, writer).stream().map(Obstacle::text).toList();
    }

    private List<Obstacle> below(String path, Schema reader, Schema writer) {
        return Obstacle.below(path, verdicts.on(new Part(reader), new Part(writer)));
    }

    private List<Obstacle> compare(Schema reader, Schema writer) {
        verdicts.spendOnEntries(entryCount(reader) + entryCount(writer));
        if (writer.isUnion()) {
            List<Obstacle> all = new ArrayList<>();
            writer.getTypes().forEach(branch -> all.addAll(below("", reader, branch)));
            return List.copyOf(all);
        } else if (reader.isUnion()) {
            return compareWithBranches(reader, writer);
        } else if (reader.getType() != writer.getType()) {
            return PROMOTIONS.getOrDefault(writer.getType(), Set.of()).contains(reader.getType())
                    ? List.of()
                    : List.of(() -> ": TYPE_MISMATCH (the reader has " + reader.getFullName() + ", and the writer has "
                            + writer.getFullName() + ")");
        } else if (NAMED.contains(reader.getType()) && !SchemaCompatibility.schemaNameEquals(reader, writer)) {
            return List.of(() -> "/name: NAME_MISMATCH (expected: " + writer.getFullName() + ")");
        }
        return switch (reader.getType()) {
            case ARRAY -> below("/items", reader.getElementType(), writer.getElementType());
            case MAP -> below("/values", reader.getValueType(), writer.getValueType());
            case RECORD -> compareRecords(reader, writer);
            case ENUM -> compareEnums(reader, writer);
            case FIXED ->
                reader.getFixedSize() == writer.getFixedSize()
                        ? List.of()
                        : List.of(() -> "/size: FIXED_SIZE_MISMATCH (expected: " + writer.getFixedSize() + ")");
            default -> List.of();
        };
    }

    private static int entryCount(Schema schema) {
        return switch (schema.getType()) {
            case RECORD -> schema.getFields().size();
            case ENUM -> schema.getEnumSymbols().size();
            default -> 0;
        };
    }

    /** The branch with the writer's name comes first, so a union of many records needs one comparison for each record. */
    private List<Obstacle> compareWithBranches(Schema union, Schema writer) {
        List<Obstacle> ofNamesake = Stream.ofNullable(union.getIndexNamed(writer.getFullName()))
                .map(index -> below("/" + index, union.getTypes().get(index), writer))
                .findFirst()
                .orElse(List.of(
                        () -> ": MISSING_UNION_BRANCH (the reader's union lacks " + writer.getFullName() + ")"));
        if (ofNamesake.isEmpty()) {
            return ofNamesake;
        }
        for (Schema branch : union.getTypes()) {
            if (below("", branch, writer).isEmpty()) {
                return List.of();
            }
        }
        return ofNamesake;
    }

    private List<Obstacle> compareRecords(Schema reader, Schema writer) {
        List<Obstacle> all = new ArrayList<>();
        for (Schema.Field read : reader.getFields()) {
            String path = "/fields/" + read.name();
            Set<String> names = new LinkedHashSet<>(List.of(read.name()));
            names.addAll(read.aliases());
            List<Schema.Field> written = names.stream()
                    .map(writer::getField)
                    .filter(Objects::nonNull)
                    .toList();
            if (written.size() == 1) {
                all.addAll(below(path, read.schema(), written.getFirst().schema()));
            } else if (written.size() > 1) {
                all.add(() -> path + ": its name and aliases match several fields of the writer");
            } else if (!read.hasDefaultValue()) {
                all.add(() -> path + ": READER_FIELD_MISSING_DEFAULT_VALUE (the writer lacks the field)");
            }
        }
        return List.copyOf(all);
    }

    private static List<Obstacle> compareEnums(Schema reader, Schema writer) {
        boolean hasDefault = reader.getEnumDefault() != null && reader.hasEnumSymbol(reader.getEnumDefault());
        return writer.getEnumSymbols().stream()
                .filter(symbol -> !hasDefault && !reader.hasEnumSymbol(symbol))
                .limit(1)
                .<Obstacle>map(symbol -> () -> "/symbols: MISSING_ENUM_SYMBOLS (the reader lacks " + symbol + ")")
                .toList();
    }
}
