package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.internal.parser.OptionElement;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads and writes the options of one file. A custom option is an extension that the file or one of its imports declares. */
final class ProtoOptions {

    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();
    private final Set<String> seenFiles = new TreeSet<>();

    ProtoOptions(FileDescriptor file) {
        addExtensionsOf(file);
    }

    private void addExtensionsOf(FileDescriptor file) {
        file.getExtensions().forEach(this::add);
        file.getMessageTypes().forEach(this::addExtensionsOf);
        file.getDependencies().stream()
                .filter(imported -> seenFiles.add(imported.getName()))
                .forEach(this::addExtensionsOf);
    }

    private void addExtensionsOf(Descriptor message) {
        message.getExtensions().forEach(this::add);
        message.getNestedTypes().forEach(this::addExtensionsOf);
    }

    private void add(FieldDescriptor extension) {
        if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            extensions.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
        } else {
            extensions.add(extension);
        }
    }

    /** Sets the options of a part of the file. Their values have the syntax of Protobuf's text format. */
    void set(List<OptionElement> options, String scope, Message.Builder target) {
        for (OptionElement option : options) {
            try {
                Message.Builder one = target.getDefaultInstanceForType().newBuilderForType();
                TextFormat.merge(asField(option, scope), extensions, one);
                target.mergeFrom(one.buildPartial());
            } catch (TextFormat.ParseException e) {
                throw RegistryException.invalidSchema("option " + option.getName() + ": " + e.getMessage());
            }
        }
    }

    private String asField(OptionElement option, String scope) {
        String name = option.isParenthesized() ? "[" + fullName(option.getName(), scope) + "]" : option.getName();
        return name + ": "
                + (option.getValue() instanceof OptionElement inner
                        ? "{" + asField(inner, scope) + "}"
                        : option.getValue() instanceof String word && option.getKind() != OptionElement.Kind.STRING
                                ? word
                                : asValue(option.getValue()));
    }

    private static String asValue(Object value) {
        if (value instanceof Map<?, ?> fields) {
            return fields.entrySet().stream()
                    .map(field -> field.getKey() + ": " + asValue(field.getValue()))
                    .collect(Collectors.joining(" ", "{", "}"));
        } else if (value instanceof List<?> items) {
            return items.stream().map(ProtoOptions::asValue).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof OptionElement.OptionPrimitive word
                ? word.getValue().toString()
                : ProtoNames.quoted(value.toString());
    }

    /** A name is searched from the innermost scope outwards. */
    private String fullName(String name, String scope) {
        for (String outer = name.startsWith(".") ? "" : "." + scope;
                ;
                outer = outer.substring(0, outer.lastIndexOf('.'))) {
            String candidate = (outer + "." + name).replaceFirst("^\\.+", "");
            if (extensions.findImmutableExtensionByName(candidate) != null) {
                return candidate;
            } else if (outer.isEmpty()) {
                throw RegistryException.invalidSchema("no import declares the option (" + name + ")");
            }
        }
    }

    /** {@return each value of some options as {@code name = value}, sorted by the numbers of the options} */
    List<String> print(Message options) {
        Message known;
        try {
            known = options.getParserForType().parsePartialFrom(options.toByteString(), extensions);
        } catch (InvalidProtocolBufferException e) {
            throw RegistryException.invalidSchema("an option is damaged: " + e.getMessage());
        }
        if (!known.getUnknownFields().isEmpty()) {
            throw RegistryException.invalidSchema("no import declares the options with the numbers "
                    + known.getUnknownFields().asMap().keySet());
        }
        return values(
                known, field -> (field.isExtension() ? "(" + field.getFullName() + ")" : field.getName()) + " = ");
    }

    private static List<String> values(Message message, Function<FieldDescriptor, String> name) {
        List<String> all = new ArrayList<>();
        message.getAllFields()
                .forEach((field, value) -> (field.isRepeated() ? (List<?>) value : List.of(value))
                        .forEach(each -> all.add(name.apply(field) + literal(field, each))));
        return all;
    }

    /** {@return one value of a field, as an option or a default has it} */
    static String literal(FieldDescriptor field, Object value) {
        return switch (field.getJavaType()) {
            case MESSAGE ->
                "{"
                        + String.join(
                                ", ",
                                values(
                                        (Message) value,
                                        inner -> (inner.isExtension()
                                                        ? "[" + inner.getFullName() + "]"
                                                        : inner.getName())
                                                + ": "))
                        + "}";
            case STRING -> ProtoNames.quoted((String) value);
            case FLOAT, DOUBLE -> value.toString().toLowerCase(Locale.ROOT).replace("infinity", "inf");
            default ->
                TextFormat.printer()
                        .printFieldToString(field, field.isRepeated() ? List.of(value) : value)
                        .replaceFirst("^\\S+ ", "")
                        .strip();
        };
    }
}
