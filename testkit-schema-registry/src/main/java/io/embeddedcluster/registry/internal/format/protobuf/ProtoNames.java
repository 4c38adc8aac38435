package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes names and strings as a {@code .proto} file has them. */
final class ProtoNames {

    private static final Pattern AFTER_UNDERSCORE = Pattern.compile("_+(.?)");
    private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\\p{Cntrl}\"\\\\]");

    private ProtoNames() {}

    /** {@return the name that a field has in JSON by default} */
    static String camelCase(String name) {
        return AFTER_UNDERSCORE.matcher(name).replaceAll(part -> part.group(1).toUpperCase(Locale.ROOT));
    }

    /** {@return the name of the message that a map field declares} */
    static String entryOf(String field) {
        return camelCase("_" + field) + "Entry";
    }

    /** {@return a scalar type, or the full name of a message or an enum with a dot before it} */
    static String typeOf(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            case GROUP -> throw RegistryException.lacks("Protobuf's groups");
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    static String quoted(String text) {
        return '"'
                + NEEDS_ESCAPE
                        .matcher(text)
                        .replaceAll(part -> Matcher.quoteReplacement(
                                TextFormat.escapeBytes(part.group().getBytes(StandardCharsets.UTF_8))))
                + '"';
    }
}
