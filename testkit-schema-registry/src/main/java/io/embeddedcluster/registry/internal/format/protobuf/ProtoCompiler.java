package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.NameLimit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;

/**
 * Turns the text of one file into the descriptor that {@code protoc} would make. It links the file twice, because options and the full names of types are
 * known only after the first time.
 *
 * @spec https://protobuf.dev/reference/protobuf/proto3-spec/
 */
final class ProtoCompiler {

    /** A schema has no path of its own. */
    private static final String NAME = "default";

    private static final Pattern MAP = Pattern.compile("map<(\\w+), ?([\\w.]+)>");
    private static final Pattern EDITION = Pattern.compile("(?m)^\\h*edition\\s*=");
    private static final Comparator<Location> IN_TEXT =
            Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);
    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Stream.of(FieldDescriptorProto.Type.values())
            .filter(type -> type != FieldDescriptorProto.Type.TYPE_GROUP
                    && type != FieldDescriptorProto.Type.TYPE_MESSAGE
                    && type != FieldDescriptorProto.Type.TYPE_ENUM)
            .collect(Collectors.toUnmodifiableMap(
                    type -> type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT), type -> type));

    private final Imports imports;
    private final FileDescriptorProto.Builder file =
            FileDescriptorProto.newBuilder().setName(NAME);
    private final List<Consumer<ProtoOptions>> options = new ArrayList<>();
    private final ProtoLimits limits = new ProtoLimits();
    private int depth;

    ProtoCompiler(Imports imports) {
        this.imports = imports;
    }

    FileDescriptor compile(String text) {
        if (EDITION.matcher(text).find()) {
            throw RegistryException.lacks("Protobuf's editions");
        }
        ProtoLimits.check(text);
        addFile(ProtoParser.Companion.parse(Location.get(NAME), text));
        FileDescriptor linked = imports.link(file.build());
        ProtoOptions known = new ProtoOptions(linked);
        options.forEach(setter -> setter.accept(known));
        complete(file.getExtensionBuilderList(), linked.getExtensions());
        linked.getMessageTypes().forEach(message -> complete(file.getMessageTypeBuilder(message.getIndex()), message));
        linked.getServices()
                .forEach(service -> service.getMethods()
                        .forEach(method -> file.getServiceBuilder(service.getIndex())
                                .getMethodBuilder(method.getIndex())
                                .setInputType("." + method.getInputType().getFullName())
                                .setOutputType("." + method.getOutputType().getFullName())));
        return imports.link(file.build());
    }

    private void addFile(ProtoFileElement element) {
        if (element.getSyntax() == Syntax.PROTO_3) {
            file.setSyntax("proto3");
        }
        Optional.ofNullable(element.getPackageName()).ifPresent(file::setPackage);
        file.addAllDependency(element.getImports());
        element.getPublicImports()
                .forEach(path ->
                        file.addPublicDependency(file.getDependencyCount()).addDependency(path));
        element.getWeakImports()
                .forEach(path ->
                        file.addWeakDependency(file.getDependencyCount()).addDependency(path));
        String scope = file.getPackage();
        NameLimit.check(scope);
        later(element.getOptions(), scope, file::getOptionsBuilder);
        element.getTypes().forEach(type -> addType(type, scope, file::addMessageTypeBuilder, file::addEnumTypeBuilder));
        element.getServices().forEach(service -> addService(service, scope, file.addServiceBuilder()));
        element.getExtendDeclarations().forEach(extend -> addExtensions(extend, scope, file::addExtensionBuilder));
    }

    private void later(List<OptionElement> given, String scope, Supplier<Message.Builder> target) {
        if (!given.isEmpty()) {
            options.add(known -> known.set(given, scope, target.get()));
        }
    }

    private void addType(
            TypeElement type,
            String scope,
            Supplier<DescriptorProto.Builder> message,
            Supplier<EnumDescriptorProto.Builder> enumeration) {
        if (type instanceof MessageElement element) {
            addMessage(element, scope + "." + type.getName(), message.get().setName(type.getName()));
        } else {
            addEnum((EnumElement) type, scope, enumeration.get().setName(type.getName()));
        }
    }

    /**
     * Records name their type by its index among the nested types. Confluent counts only the messages that the text declares, so the entries of maps come
     * last, unlike with {@code protoc}.
     */
    private void addMessage(MessageElement element, String scope, DescriptorProto.Builder message) {
        if (!element.getGroups().isEmpty()
                || element.getOneOfs().stream()
                        .anyMatch(oneOf -> !oneOf.getGroups().isEmpty())) {
            throw RegistryException.lacks("Protobuf's groups");
        }
        later(element.getOptions(), scope, message::getOptionsBuilder);
        limits.enter(scope, ++depth);
        element.getNestedTypes()
                .forEach(type -> addType(type, scope, message::addNestedTypeBuilder, message::addEnumTypeBuilder));
        depth--;
        SortedMap<Location, Runnable> parts = new TreeMap<>(IN_TEXT);
        element.getFields().forEach(field -> parts.put(field.getLocation(), () -> addMember(field, scope, message)));
        for (OneOfElement oneOf : element.getOneOfs()) {
            int index = message.getOneofDeclCount();
            later(oneOf.getOptions(), scope, message.addOneofDeclBuilder().setName(oneOf.getName())::getOptionsBuilder);
            oneOf.getFields()
                    .forEach(field -> parts.put(
                            field.getLocation(),
                            () -> addField(
                                    field, scope, message.addFieldBuilder().setOneofIndex(index))));
        }
        parts.values().forEach(Runnable::run);
        element.getExtendDeclarations().forEach(extend -> addExtensions(extend, scope, message::addExtensionBuilder));
        element.getExtensions().stream()
                .flatMap(extensions -> extensions.getValues().stream())
                .forEach(range -> message.addExtensionRangeBuilder()
                        .setStart(first(range))
                        .setEnd(last(range) + 1));
        reserve(
                element.getReserveds(),
                message::addReservedName,
                (first, last) ->
                        message.addReservedRangeBuilder().setStart(first).setEnd(last + 1));
    }

    private void addMember(FieldElement element, String scope, DescriptorProto.Builder message) {
        FieldDescriptorProto.Builder field = message.addFieldBuilder();
        addField(element, scope, field);
        Matcher map = MAP.matcher(element.getType());
        if (map.matches()) {
            limits.count(3);
            DescriptorProto.Builder entry =
                    message.addNestedTypeBuilder().setName(ProtoNames.entryOf(element.getName()));
            entry.getOptionsBuilder().setMapEntry(true);
            setType(entry.addFieldBuilder().setName("key").setNumber(1).setLabel(Label.LABEL_OPTIONAL), map.group(1));
            setType(entry.addFieldBuilder().setName("value").setNumber(2).setLabel(Label.LABEL_OPTIONAL), map.group(2));
            field.setLabel(Label.LABEL_REPEATED).setTypeName(entry.getName());
        } else if (element.getLabel() == Field.Label.OPTIONAL && file.hasSyntax()) {
            field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName("_" + element.getName());
        }
    }

    private void addField(FieldElement element, String scope, FieldDescriptorProto.Builder field) {
        limits.count(1);
        field.setName(element.getName())
                .setNumber(element.getTag())
                .setLabel(
                        element.getLabel() == Field.Label.REPEATED
                                ? Label.LABEL_REPEATED
                                : element.getLabel() == Field.Label.REQUIRED
                                        ? Label.LABEL_REQUIRED
                                        : Label.LABEL_OPTIONAL);
        setType(field, element.getType());
        Optional.ofNullable(element.getJsonName()).ifPresent(field::setJsonName);
        Optional.ofNullable(element.getDefaultValue())
                .map(value -> element.getType().equals("bytes")
                        ? TextFormat.escapeBytes(value.getBytes(StandardCharsets.ISO_8859_1))
                        : value)
                .ifPresent(field::setDefaultValue);
        later(element.getOptions(), scope, field::getOptionsBuilder);
    }

    private static void setType(FieldDescriptorProto.Builder field, String name) {
        Optional.ofNullable(SCALARS.get(name)).ifPresentOrElse(field::setType, () -> field.setTypeName(name));
    }

    private void addExtensions(ExtendElement extend, String scope, Supplier<FieldDescriptorProto.Builder> next) {
        extend.getFields().forEach(field -> addField(field, scope, next.get().setExtendee(extend.getName())));
    }

    private void addEnum(EnumElement element, String scope, EnumDescriptorProto.Builder enumeration) {
        limits.enter(scope + "." + element.getName(), depth);
        limits.count(element.getConstants().size());
        later(element.getOptions(), scope, enumeration::getOptionsBuilder);
        element.getConstants()
                .forEach(constant -> later(
                        constant.getOptions(),
                        scope,
                        enumeration
                                .addValueBuilder()
                                .setName(constant.getName())
                                .setNumber(constant.getTag())::getOptionsBuilder));
        reserve(
                element.getReserveds(),
                enumeration::addReservedName,
                (first, last) ->
                        enumeration.addReservedRangeBuilder().setStart(first).setEnd(last));
    }

    private void addService(ServiceElement element, String scope, ServiceDescriptorProto.Builder service) {
        limits.enter(scope + "." + element.getName(), depth);
        limits.count(element.getRpcs().size());
        later(element.getOptions(), scope, service.setName(element.getName())::getOptionsBuilder);
        element.getRpcs()
                .forEach(rpc -> later(
                        rpc.getOptions(),
                        scope,
                        service.addMethodBuilder()
                                .setName(rpc.getName())
                                .setInputType(rpc.getRequestType())
                                .setOutputType(rpc.getResponseType())
                                .setClientStreaming(rpc.getRequestStreaming())
                                .setServerStreaming(rpc.getResponseStreaming())::getOptionsBuilder));
    }

    private static void reserve(
            List<ReservedElement> reserved, Consumer<String> name, BiConsumer<Integer, Integer> range) {
        for (Object value : reserved.stream()
                .flatMap(element -> element.getValues().stream())
                .toList()) {
            if (value instanceof String text) {
                name.accept(text);
            } else {
                range.accept(first(value), last(value));
            }
        }
    }

    private static int first(Object numberOrRange) {
        return numberOrRange instanceof IntRange range ? range.getFirst() : (Integer) numberOrRange;
    }

    private static int last(Object numberOrRange) {
        return numberOrRange instanceof IntRange range ? range.getLast() : (Integer) numberOrRange;
    }

    private static void complete(DescriptorProto.Builder message, Descriptor linked) {
        complete(message.getFieldBuilderList(), linked.getFields());
        complete(message.getExtensionBuilderList(), linked.getExtensions());
        linked.getNestedTypes().forEach(nested -> complete(message.getNestedTypeBuilder(nested.getIndex()), nested));
    }

    /** The libraries of other languages do not resolve names themselves. */
    private static void complete(List<FieldDescriptorProto.Builder> fields, List<FieldDescriptor> linked) {
        for (FieldDescriptor known : linked) {
            FieldDescriptorProto.Builder field = fields.get(known.getIndex())
                    .setType(known.getType().toProto())
                    .setJsonName(known.getJsonName());
            if (field.hasTypeName()) {
                field.setTypeName(ProtoNames.typeOf(known));
            }
            if (known.isExtension()) {
                field.setExtendee("." + known.getContainingType().getFullName());
            }
        }
    }
}
