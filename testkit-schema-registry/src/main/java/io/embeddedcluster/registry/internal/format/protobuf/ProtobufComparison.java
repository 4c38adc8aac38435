package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a reader's file reads the data of a writer's file. Messages are matched by name, and fields by number.
 *
 * @spec https://protobuf.dev/programming-guides/proto3/#updating
 */
final class ProtobufComparison {

    // Reference schema-registry#protobuf: a field changes its type within one of these groups: `int32`, `int64`,
    // `uint32`, `uint64`, `bool` and enums; `sint32` and `sint64`; `fixed32` and `sfixed32`; `fixed64` and `sfixed64`;
    // `string` and `bytes` | each other change of a type
    /** The types of one group have the same form on the wire. */
    private static final List<Set<FieldDescriptor.Type>> GROUPS = List.of(
            Set.of(
                    FieldDescriptor.Type.INT32,
                    FieldDescriptor.Type.INT64,
                    FieldDescriptor.Type.UINT32,
                    FieldDescriptor.Type.UINT64,
                    FieldDescriptor.Type.BOOL,
                    FieldDescriptor.Type.ENUM),
            Set.of(FieldDescriptor.Type.SINT32, FieldDescriptor.Type.SINT64),
            Set.of(FieldDescriptor.Type.FIXED32, FieldDescriptor.Type.SFIXED32),
            Set.of(FieldDescriptor.Type.FIXED64, FieldDescriptor.Type.SFIXED64),
            Set.of(FieldDescriptor.Type.STRING, FieldDescriptor.Type.BYTES));

    private final List<String> obstacles = new ArrayList<>();
    private final Deque<Pair> pending = new ArrayDeque<>();

    private record Pair(Descriptor reader, Descriptor writer) {}

    // Reference schema-registry#protobuf: a new message, enum, constant, field or oneof | a changed package name; a
    // removed message
    List<String> obstacles(FileDescriptor reader, FileDescriptor writer) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of("the package is '" + reader.getPackage() + "' for the reader, and '" + writer.getPackage()
                    + "' for the writer");
        }
        compareMessages(reader::findMessageTypeByName, writer.getMessageTypes());
        Set<Pair> compared = new LinkedHashSet<>();
        while (!pending.isEmpty()) {
            Pair pair = pending.removeFirst();
            if (compared.add(pair)) {
                compareFields(pair.reader(), pair.writer());
                compareMessages(
                        pair.reader()::findNestedTypeByName, pair.writer().getNestedTypes());
            }
        }
        return List.copyOf(obstacles);
    }

    private void compareMessages(Function<String, @Nullable Descriptor> ofReader, List<Descriptor> ofWriter) {
        for (Descriptor written : ofWriter) {
            Descriptor read = ofReader.apply(written.getName());
            if (written.getOptions().getMapEntry()) {
                continue; // It belongs to its field.
            }
            if (read == null) {
                obstacles.add("the reader lacks the message " + written.getFullName());
            } else {
                pending.add(new Pair(read, written));
            }
        }
    }

    // Reference schema-registry#protobuf: a removed field, enum or constant; a renamed field | a new or removed
    // `required` field
    // Reference schema-registry#schemas-and-their-changes: Unlike Confluent, our registry refuses to let a Protobuf
    // field change between `int32` and `repeated int32`. It also refuses a change from `required` to `optional`, which
    // Confluent accepts for strings and messages.
    private void compareFields(Descriptor reader, Descriptor writer) {
        Set<String> oneOfs =
                reader.getRealOneofs().stream().map(OneofDescriptor::getName).collect(Collectors.toSet());
        writer.getRealOneofs().forEach(oneOf -> requireMembers(oneOf, reader, oneOfs.contains(oneOf.getName())));
        for (FieldDescriptor written : writer.getFields()) {
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            if (written.isRequired() != (read != null && read.isRequired())) {
                refuse(written, "is required on only one side");
            } else if (read != null) {
                compareTypes(read, written);
            }
        }
        reader.getFields().stream()
                .filter(read -> read.isRequired() && writer.findFieldByNumber(read.getNumber()) == null)
                .forEach(read -> refuse(read, "is required on only one side"));
        reader.getRealOneofs().forEach(oneOf -> compareOneOf(oneOf, writer));
    }

    // Reference schema-registry#protobuf: a field of the type string, bytes or message gains or loses `repeated` | a
    // numeric field gains or loses `repeated`
    private void compareTypes(FieldDescriptor read, FieldDescriptor written) {
        boolean areMessages =
                read.getType() == FieldDescriptor.Type.MESSAGE && written.getType() == FieldDescriptor.Type.MESSAGE;
        boolean isSameType = areMessages
                ? read.isMapField() == written.isMapField()
                        && (read.isMapField() || nameInPackage(read).equals(nameInPackage(written)))
                : read.getType() == written.getType()
                        || GROUPS.stream()
                                .anyMatch(group -> group.contains(read.getType()) && group.contains(written.getType()));
        if (!isSameType) {
            refuse(
                    written,
                    "is " + ProtoNames.typeOf(read) + " for the reader, and " + ProtoNames.typeOf(written)
                            + " for the writer");
        } else if (areMessages) {
            // The type can come from another version of an import.
            pending.add(new Pair(read.getMessageType(), written.getMessageType()));
        } else if (read.isRepeated() != written.isRepeated() && (read.isPackable() || written.isPackable())) {
            refuse(written, "is a number that is repeated on only one side");
        }
    }

    // Reference schema-registry#protobuf: an imported type moves to another package, and its fields still fit | an
    // imported message loses a nested message
    /** The type of a field may move to another package. */
    private static String nameInPackage(FieldDescriptor field) {
        Descriptor type = field.getMessageType();
        String inPackage = type.getFile().getPackage();
        return type.getFullName().substring(inPackage.isEmpty() ? 0 : inPackage.length() + 1);
    }

    // Reference schema-registry#protobuf: one field moves into a new oneof; a whole oneof is removed or renamed | a
    // field moves out of a oneof that still exists, even into another oneof; several fields move into one oneof
    // Reference schema-registry#schemas-and-their-changes: A Protobuf field that leaves a oneof is incompatible, as in
    // Confluent 8.3.0. Confluent's later releases accept this change.
    /**
     * A oneof that keeps its name must keep its fields. A oneof that loses its name must keep all of its fields in the message, or none.
     */
    private void requireMembers(OneofDescriptor oneOf, Descriptor reader, boolean keepsName) {
        boolean keepsAField =
                oneOf.getFields().stream().anyMatch(written -> reader.findFieldByNumber(written.getNumber()) != null);
        for (FieldDescriptor written : oneOf.getFields()) {
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            OneofDescriptor home = read == null ? null : read.getRealContainingOneof();
            if (keepsName ? home == null || !home.getName().equals(oneOf.getName()) : keepsAField && read == null) {
                refuse(written, "has left its oneof");
            }
        }
    }

    /** The reader keeps only one field of a oneof. So the writer must not be able to set two of them. */
    private void compareOneOf(OneofDescriptor oneOf, Descriptor writer) {
        long origins = oneOf.getFields().stream()
                .flatMap(read -> Stream.ofNullable(writer.findFieldByNumber(read.getNumber())))
                .map(written -> written.getRealContainingOneof() == null
                        ? written.getFullName()
                        : written.getRealContainingOneof().getFullName())
                .distinct()
                .count();
        if (origins > 1) {
            obstacles.add("several fields have moved into the oneof " + oneOf.getFullName());
        }
    }

    private void refuse(FieldDescriptor field, String reason) {
        obstacles.add("field " + field.getNumber() + " (" + field.getFullName() + ") " + reason);
    }
}
