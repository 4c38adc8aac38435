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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a linked file as text, with the full names of all types and without comments. */
final class ProtoPrinter {

    private final FileDescriptor file;
    private final boolean sorts;
    private final boolean isProto3;
    private final ProtoOptions options;
    private final StringBuilder text = new StringBuilder();
    private final Set<Descriptor> impliedEntries = new LinkedHashSet<>();
    private int depth;

    /** @param sorts whether the text is normalized: imports are sorted by path and fields by number, and no entry of a map is a message */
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

    private void members(Descriptor message) {
        List<Descriptor> nested = declaredTypes(message);
        Set<OneofDescriptor> printed = new LinkedHashSet<>();
        for (FieldDescriptor field : inOrder(message.getFields())) {
            OneofDescriptor oneOf = field.getRealContainingOneof();
            if (oneOf == null) {
                field(field);
            } else if (printed.add(oneOf)) {
                block("oneof " + oneOf.getName(), () -> {
                    options(oneOf.getOptions());
                    inOrder(oneOf.getFields()).forEach(this::field);
                });
            }
        }
        nested.forEach(this::message);
    }

    private List<FieldDescriptor> inOrder(List<FieldDescriptor> fields) {
        return sorts
                ? fields.stream()
                        .sorted(Comparator.comparingInt(FieldDescriptor::getNumber))
                        .toList()
                : fields;
    }

    /**
     * Java's clients count the messages in the text, and their serializers send the entry of a map as a message. So an entry before another message must stay
     * a message, or that message would get another index. A serializer that normalizes does not count the entries.
     */
    private List<Descriptor> declaredTypes(Descriptor message) {
        Set<Descriptor> entries = message.getFields().stream()
                .filter(field -> field.isMapField()
                        && field.getMessageType().getName().equals(ProtoNames.entryOf(field.getName())))
                .map(FieldDescriptor::getMessageType)
                .collect(Collectors.toSet());
        List<Descriptor> declared = new ArrayList<>();
        for (Descriptor type : message.getNestedTypes().reversed()) {
            if (entries.contains(type) && (sorts || declared.isEmpty())) {
                impliedEntries.add(type);
            } else {
                declared.add(type);
            }
        }
        return declared.reversed();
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
        if (field.isMapField() && impliedEntries.contains(field.getMessageType())) {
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
