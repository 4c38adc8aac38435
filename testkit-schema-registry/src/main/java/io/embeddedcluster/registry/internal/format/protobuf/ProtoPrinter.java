package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a linked file as text, with the full names of all types and without comments. The nested types keep their indexes. */
final class ProtoPrinter {

    private final FileDescriptor file;
    private final boolean sorts;
    private final boolean isProto3;
    private final ProtoOptions options;
    private final StringBuilder text = new StringBuilder();
    private int depth;

    /** @param sorts whether imports are sorted by path, and fields by number */
    ProtoPrinter(FileDescriptor file, boolean sorts) {
        this.file = file;
        this.sorts = sorts;
        isProto3 = file.toProto().getSyntax().equals("proto3");
        options = new ProtoOptions(file);
    }

    String text() {
        line("syntax = \"" + (isProto3 ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        imports(file.toProto());
        options(file.getOptions());
        file.getMessageTypes().forEach(this::message);
        file.getEnumTypes().forEach(this::enumeration);
        file.getExtensions().forEach(this::extension);
        file.getServices().forEach(this::service);
        return text.toString();
    }

    /** The parser keeps the order of imports only within each kind. */
    private void imports(FileDescriptorProto proto) {
        SortedMap<String, List<String>> byKind = new TreeMap<>();
        for (int index = 0; index < proto.getDependencyCount(); index++) {
            String kind = proto.getPublicDependencyList().contains(index)
                    ? "public "
                    : proto.getWeakDependencyList().contains(index) ? "weak " : "";
            byKind.computeIfAbsent(kind, first -> new ArrayList<>()).add(proto.getDependency(index));
        }
        byKind.forEach((kind, paths) -> (sorts ? paths.stream().sorted() : paths.stream())
                .forEach(path -> line("import " + kind + ProtoNames.quoted(path) + ";")));
    }

    private void message(Descriptor message) {
        block("message " + message.getName(), () -> {
            options(message.getOptions());
            DescriptorProto proto = message.toProto();
            proto.getReservedRangeList()
                    .forEach(range -> line("reserved " + range(range.getStart(), range.getEnd() - 1) + ";"));
            proto.getReservedNameList().forEach(name -> line("reserved " + ProtoNames.quoted(name) + ";"));
            proto.getExtensionRangeList()
                    .forEach(range -> line("extensions " + range(range.getStart(), range.getEnd() - 1) + ";"));
            members(message);
            message.getEnumTypes().forEach(this::enumeration);
            message.getExtensions().forEach(this::extension);
        });
    }

    /** A map declares a nested type. So the nested types before this type must stand before the map. */
    private void members(Descriptor message) {
        Deque<Descriptor> nested = message.getNestedTypes().stream()
                .filter(type -> !isEntryOfMap(type, message))
                .collect(Collectors.toCollection(ArrayDeque::new));
        List<FieldDescriptor> fields = new ArrayList<>(message.getFields());
        if (sorts
                && (nested.isEmpty()
                        || nested.size() == message.getNestedTypes().size())) {
            fields.sort(Comparator.comparingInt(FieldDescriptor::getNumber));
        }
        Set<OneofDescriptor> printed = new LinkedHashSet<>();
        for (FieldDescriptor field : fields) {
            while (field.isMapField()
                    && !nested.isEmpty()
                    && nested.getFirst().getIndex() < field.getMessageType().getIndex()) {
                message(nested.removeFirst());
            }
            OneofDescriptor oneOf = field.getRealContainingOneof();
            if (oneOf == null) {
                field(field);
            } else if (printed.add(oneOf)) {
                block("oneof " + oneOf.getName(), () -> {
                    options(oneOf.getOptions());
                    fields.stream()
                            .filter(member -> oneOf.equals(member.getContainingOneof()))
                            .forEach(this::field);
                });
            }
        }
        nested.forEach(this::message);
    }

    private static boolean isEntryOfMap(Descriptor type, Descriptor owner) {
        return type.getOptions().getMapEntry()
                && owner.getFields().stream()
                        .anyMatch(field ->
                                field.isMapField() && field.getMessageType().equals(type));
    }

    private void field(FieldDescriptor field) {
        List<String> all = new ArrayList<>();
        if (field.hasDefaultValue()) {
            all.add("default = " + ProtoOptions.literal(field, field.getDefaultValue()));
        }
        if (!field.getJsonName().equals(ProtoNames.camelCase(field.getName()))) {
            all.add("json_name = " + ProtoNames.quoted(field.getJsonName()));
        }
        all.addAll(options.print(field.getOptions()));
        line(labelAndType(field) + " " + field.getName() + " = " + field.getNumber() + inBrackets(all) + ";");
    }

    private String labelAndType(FieldDescriptor field) {
        if (field.isMapField()) {
            return field.getMessageType().getFields().stream()
                    .map(ProtoNames::typeOf)
                    .collect(Collectors.joining(", ", "map<", ">"));
        }
        boolean isOptional = field.getRealContainingOneof() == null
                && (!isProto3 || field.toProto().getProto3Optional());
        return (field.isRepeated() ? "repeated " : field.isRequired() ? "required " : isOptional ? "optional " : "")
                + ProtoNames.typeOf(field);
    }

    private void extension(FieldDescriptor field) {
        block("extend ." + field.getContainingType().getFullName(), () -> field(field));
    }

    private void enumeration(EnumDescriptor enumeration) {
        block("enum " + enumeration.getName(), () -> {
            options(enumeration.getOptions());
            enumeration
                    .toProto()
                    .getReservedRangeList()
                    .forEach(range -> line("reserved " + range(range.getStart(), range.getEnd()) + ";"));
            enumeration
                    .toProto()
                    .getReservedNameList()
                    .forEach(name -> line("reserved " + ProtoNames.quoted(name) + ";"));
            enumeration
                    .getValues()
                    .forEach(value -> line(value.getName() + " = " + value.getNumber()
                            + inBrackets(options.print(value.getOptions())) + ";"));
        });
    }

    private void service(ServiceDescriptor service) {
        block("service " + service.getName(), () -> {
            options(service.getOptions());
            service.getMethods()
                    .forEach(method -> block(
                            "rpc " + method.getName() + " (" + (method.isClientStreaming() ? "stream ." : ".")
                                    + method.getInputType().getFullName() + ") returns ("
                                    + (method.isServerStreaming() ? "stream ." : ".")
                                    + method.getOutputType().getFullName() + ")",
                            () -> options(method.getOptions())));
        });
    }

    private void options(Message given) {
        options.print(given).forEach(option -> line("option " + option + ";"));
    }

    private static String inBrackets(List<String> options) {
        return options.isEmpty() ? "" : " [" + String.join(", ", options) + "]";
    }

    private static String range(int first, int last) {
        return first == last ? Integer.toString(first) : first + " to " + last;
    }

    private void block(String head, Runnable body) {
        line(head + " {");
        depth++;
        body.run();
        depth--;
        line("}");
    }

    private void line(String line) {
        text.append("  ".repeat(depth)).append(line).append('\n');
    }
}
