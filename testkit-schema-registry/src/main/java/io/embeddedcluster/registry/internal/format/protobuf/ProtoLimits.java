package io.embeddedcluster.registry.internal.format.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.NameLimit;
import java.util.List;
import java.util.regex.Pattern;

/** Counts the parts of one file before the library links them. A linked part needs about a hundred times the heap of its text. */
final class ProtoLimits {

    /** The nesting depth of the messages in a Protobuf schema. A deeper schema gets the error 42201. */
    @Limit("Schema registry")
    private static final int MOST_NESTED_MESSAGES = 64;

    /**
     * The total number of types, fields, constants, services and methods in one Protobuf file. A map field counts four times. A larger
     * file gets the error 42209.
     */
    @Limit("Schema registry")
    private static final int MOST_DECLARATIONS = 50_000;

    /** The total number of messages, enums and services in one Protobuf file. A larger file gets the error 42209. */
    @Limit("Schema registry")
    private static final int MOST_TYPES = 5_000;

    private static final Pattern TYPE = Pattern.compile("\\b(?:message|enum|service)\\s++\\w++\\s*+\\{");

    private long declarationCount;

    /** Checks a text before the parser runs. The parser compares the name of each type with the names of all earlier types. */
    static void check(String text) {
        if (TYPE.matcher(text).results().count() > MOST_TYPES) {
            throw tooLarge(MOST_TYPES + " types");
        }
    }

    /** Checks a file that a client has sent as a descriptor. */
    void check(FileDescriptorProto file) {
        NameLimit.check(file.getPackage());
        count(file.getExtensionCount());
        file.getServiceList().forEach(service -> {
            enter(file.getPackage() + "." + service.getName(), 0);
            count(service.getMethodCount());
        });
        check(file.getMessageTypeList(), file.getEnumTypeList(), file.getPackage(), 1);
    }

    private void check(List<DescriptorProto> messages, List<EnumDescriptorProto> enums, String scope, int level) {
        for (EnumDescriptorProto enumeration : enums) {
            enter(scope + "." + enumeration.getName(), 0);
            count(enumeration.getValueCount());
        }
        for (DescriptorProto message : messages) {
            String name = scope + "." + message.getName();
            enter(name, message.getOptions().getMapEntry() ? 0 : level);
            count(message.getFieldCount() + message.getExtensionCount() + message.getOneofDeclCount());
            check(message.getNestedTypeList(), message.getEnumTypeList(), name, level + 1);
        }
    }

    /** @param level the number of messages around the parts of this type */
    void enter(String fullName, int level) {
        if (level > MOST_NESTED_MESSAGES) {
            throw RegistryException.invalidSchema(
                    "it is nested too deeply (expected: at most " + MOST_NESTED_MESSAGES + " levels of messages)");
        }
        NameLimit.check(fullName);
        count(1);
    }

    void count(int declarations) {
        declarationCount += declarations;
        if (declarationCount > MOST_DECLARATIONS) {
            throw tooLarge(MOST_DECLARATIONS + " declarations");
        }
    }

    private static RegistryException tooLarge(String most) {
        return new RegistryException(
                RegistryException.Code.SCHEMA_TOO_LARGE,
                "The schema is too large (expected: at most " + most + " in one file)");
    }
}
