package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files that a schema imports. Serializers send no reference for the files of Google and of Confluent.
 *
 * @param references by their paths
 */
record Imports(Map<String, FileDescriptor> references) {

    private static final Map<String, FileDescriptor> OF_LIBRARY = Stream.of(
                    AnyProto.getDescriptor(),
                    ApiProto.getDescriptor(),
                    DescriptorProtos.getDescriptor(),
                    DurationProto.getDescriptor(),
                    EmptyProto.getDescriptor(),
                    FieldMaskProto.getDescriptor(),
                    SourceContextProto.getDescriptor(),
                    StructProto.getDescriptor(),
                    TimestampProto.getDescriptor(),
                    TypeProto.getDescriptor(),
                    WrappersProto.getDescriptor())
            .collect(Collectors.toUnmodifiableMap(FileDescriptor::getName, file -> file));

    /** The options with which a schema gives its parts documentation and tags. */
    private static final String META = """
            syntax = "proto3";
            package confluent;
            import "google/protobuf/descriptor.proto";
            message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }
            message Rule { string name = 1; string doc = 2; string expr = 3; string sql = 4; }
            extend google.protobuf.FileOptions { Meta file_meta = 1088; }
            extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
            extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
            extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
            extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }
            """;

    private static final String DECIMAL = """
            syntax = "proto3";
            package confluent.type;
            message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }
            """;

    private static final String VARIANT = """
            syntax = "proto3";
            package confluent.type;
            message Variant { bytes metadata = 1; bytes value = 2; }
            """;

    /** The clients for other languages than Java have the folder {@code types}. */
    private static final Map<String, String> OF_CONFLUENT = Map.of(
            "confluent/meta.proto", META,
            "confluent/type/decimal.proto", DECIMAL,
            "confluent/types/decimal.proto", DECIMAL,
            "confluent/type/variant.proto", VARIANT,
            "confluent/types/variant.proto", VARIANT);

    /** {@return a file with its imports} Throws a {@link RegistryException} if the library finds an error in it. */
    FileDescriptor link(FileDescriptorProto file) {
        Map<String, FileDescriptor> found = new LinkedHashMap<>();
        return link(
                file,
                file.getDependencyList().stream()
                        .map(path -> found.computeIfAbsent(path, this::find))
                        .toList());
    }

    private static FileDescriptor link(FileDescriptorProto file, List<FileDescriptor> imported) {
        try {
            return FileDescriptor.buildFrom(file, imported.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw RegistryException.invalidSchema(String.valueOf(e.getMessage()));
        }
    }

    // Reference schema-registry#protobuf: If a schema imports another file, the client must normally list that file in
    // the `references` of its request. This is not necessary for `google/protobuf/…`, `google/type/…`,
    // `confluent/meta.proto`, and the files `decimal.proto` and `variant.proto` in `confluent/type` or
    // `confluent/types`.
    /** A registered file does not know the path under which other files import it. */
    private FileDescriptor find(String path) {
        FileDescriptor ofLibrary = OF_LIBRARY.get(path);
        if (ofLibrary != null) {
            return ofLibrary;
        }
        FileDescriptor file = Optional.ofNullable(references.get(path))
                .or(() -> knownText(path).map(text -> new ProtoCompiler(new Imports(Map.of())).compile(text)))
                .orElseThrow(() -> RegistryException.invalidSchema("the import " + path + " has no reference"));
        return link(file.toProto().toBuilder().setName(path).build(), file.getDependencies());
    }

    private static Optional<String> knownText(String path) {
        if (OF_CONFLUENT.containsKey(path)) {
            return Optional.of(OF_CONFLUENT.get(path));
        }
        try (InputStream text =
                path.matches("google/type/\\w+\\.proto") ? Imports.class.getResourceAsStream("/" + path) : null) {
            return text == null
                    ? Optional.empty()
                    : Optional.of(new String(text.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
