package io.embeddedcluster.codegen;

import io.embeddedcluster.codegen.FieldType.Array;
import io.embeddedcluster.codegen.FieldType.Scalar;
import io.embeddedcluster.codegen.FieldType.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Generates the statements that report the subjects of a request: topics, groups and transactional ids anywhere in the message.
 *
 * @param message the request
 */
record SubjectCode(MessageSchema message) {

    private static final Map<String, String> METHODS =
            Map.of("topicName", "topic", "groupId", "group", "transactionalId", "transactionalId");

    /** {@return the statements for one structure; empty if it contains no subjects} */
    List<String> of(StructSchema struct) {
        List<String> lines = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            String statement = statement(field);
            if (statement.isEmpty()) {
                continue;
            }
            if (field.isNullable()) {
                lines.addAll(List.of("if (this." + field.name() + " != null) {", statement, "}"));
            } else {
                lines.add(statement);
            }
        }
        return lines;
    }

    private String statement(FieldSchema field) {
        String value = "this." + field.name();
        if (field.type() instanceof Array array) {
            String each = "element";
            String told = tell(array.element(), field, each);
            return told.isEmpty() ? "" : value + ".forEach(" + each + " -> " + told + ");";
        }
        String told = tell(field.type(), field, value);
        return told.isEmpty() ? "" : told + ";";
    }

    private String tell(FieldType type, FieldSchema field, String value) {
        if (type instanceof Struct struct) {
            boolean names = message.structs().stream()
                    .filter(nested -> nested.name().equals(struct.name()))
                    .anyMatch(nested -> !of(nested).isEmpty());
            return names ? value + ".tellSubjects(subjects)" : "";
        }
        return name(type, field, value);
    }

    /** {@return the call that reports the value as a name; an empty string if the value is not a name} */
    static String name(FieldType type, FieldSchema field, String value) {
        if (type == Scalar.UUID && field.name().equals("topicId")) {
            return "subjects.topicId(" + value + ")";
        }
        String method = METHODS.get(field.entityType());
        return type == Scalar.STRING && method != null ? "subjects." + method + "(" + value + ")" : "";
    }
}
