package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** A linked file, whose types have their full names. */
record ProtobufSchema(FileDescriptor file) implements ParsedSchema {

    // Reference schema-registry#schemas-and-their-changes: Our registry returns the text of a Protobuf schema with
    // fully qualified type names. It refuses a schema if it cannot resolve an import or a custom option.
    @Override
    public String text() {
        return new ProtoPrinter(file, false).text();
    }

    @Override
    public String normalizedText() {
        return new ProtoPrinter(file, true).text();
    }

    @Override
    public String identity() {
        return text();
    }

    // Reference schema-registry#protobuf: To read a schema as a descriptor, add the query parameter `format=serialized`
    // to the request.
    @Override
    public Optional<String> textAs(String form) {
        return Optional.of(form)
                .filter("serialized"::equals)
                .map(any -> Base64.getEncoder().encodeToString(file.toProto().toByteArray()));
    }

    @Override
    public List<String> obstaclesToReading(ParsedSchema writer) {
        return new ProtobufComparison().obstacles(fileOfTypes(), ((ProtobufSchema) writer).fileOfTypes());
    }

    /** A file that has no types and one public import stands for the imported file. */
    private FileDescriptor fileOfTypes() {
        return file.getMessageTypes().isEmpty()
                        && file.getEnumTypes().isEmpty()
                        && file.getPublicDependencies().size() == 1
                ? file.getPublicDependencies().getFirst()
                : file;
    }

    /** The message has Protobuf's text format, on one line. */
    @Override
    public Optional<String> decode(byte[] payload) {
        CodedInputStream bytes = CodedInputStream.newInstance(payload);
        try {
            DynamicMessage message = DynamicMessage.parseFrom(readType(bytes), bytes);
            return Optional.of(TextFormat.printer()
                    .emittingSingleLine(true)
                    .escapingNonAscii(false)
                    .printToString(message)
                    .strip());
        } catch (IOException | IndexOutOfBoundsException otherBytes) {
            return Optional.empty();
        }
    }

    /** A record begins with the indexes that lead to its type: their number, and then each index. No index stands for the first type. */
    private Descriptor readType(CodedInputStream bytes) throws IOException {
        int count = bytes.readSInt32();
        Descriptor type = fileOfTypes().getMessageTypes().get(count == 0 ? 0 : bytes.readSInt32());
        for (int level = 1; level < count; level++) {
            type = type.getNestedTypes().get(bytes.readSInt32());
        }
        return type;
    }
}
