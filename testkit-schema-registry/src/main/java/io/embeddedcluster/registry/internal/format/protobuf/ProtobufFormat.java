package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.embeddedcluster.registry.internal.bridge.Format;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Parses Protobuf schemas: the text of a file, or its {@code FileDescriptorProto} in Base64. Both forms of one file give the same text. */
public final class ProtobufFormat implements Format {

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+={0,2}");

    // Reference schema-registry#protobuf: A client can register a schema as the text of a `.proto` file, or as a file
    // descriptor in Base64. Both forms of the same schema usually get the same id. As in Confluent's registry, they get
    // different ids if a map field is declared before a nested message, unless the request has `normalize=true`.
    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        Map<String, FileDescriptor> files = new LinkedHashMap<>();
        references.forEach((name, reference) -> files.put(name, ((ProtobufSchema) reference).file()));
        Imports imports = new Imports(files);
        String source =
                BASE64.matcher(text).matches() ? new ProtoPrinter(imports.link(descriptor(text)), false).text() : text;
        return new ProtobufSchema(new ProtoCompiler(imports).compile(source));
    }

    private static FileDescriptorProto descriptor(String base64) {
        try {
            FileDescriptorProto file =
                    FileDescriptorProto.parseFrom(Base64.getDecoder().decode(base64));
            if (!file.getSyntax().matches("(proto[23])?")) {
                throw RegistryException.lacks("Protobuf's editions");
            }
            if (!file.getUnknownFields().isEmpty()) {
                throw RegistryException.invalidSchema("the Base64 is no FileDescriptorProto");
            }
            new ProtoLimits().check(file);
            return file;
        } catch (InvalidProtocolBufferException e) {
            throw RegistryException.invalidSchema("the Base64 is no FileDescriptorProto: " + e.getMessage());
        }
    }
}
