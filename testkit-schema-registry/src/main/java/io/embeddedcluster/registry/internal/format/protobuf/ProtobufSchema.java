package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** A linked file, whose types have their full names. */
record ProtobufSchema(FileDescriptor file) implements ParsedSchema {

    @Override
    public String text() {
        return new ProtoPrinter(file, false).text();
    }

    @Override
    public String normalizedText() {
        return new ProtoPrinter(file, true).text();
    }

    @Override
    public Optional<String> textAs(String form) {
        return Optional.of(form)
                .filter("serialized"::equals)
                .map(any -> Base64.getEncoder().encodeToString(file.toProto().toByteArray()));
    }

    @Override
    public List<String> obstaclesToReading(ParsedSchema writer) {
        return new ProtobufComparison().obstacles(file, ((ProtobufSchema) writer).file());
    }
}
