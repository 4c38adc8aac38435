package io.embeddedcluster.codegen;

import io.embeddedcluster.codegen.FieldType.Array;
import io.embeddedcluster.codegen.FieldType.Scalar;
import io.embeddedcluster.codegen.FieldType.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Generates source code that reports the errors in a response. The code first reports the topic, group or transactional id that an error is
 * about, and then the error.
 *
 * @param message the response
 */
record ErrorReportingCode(MessageSchema message) {

    private static final Set<String> ERRORS = Set.of("errorCode", "partitionErrorCode");

    /** {@return the statements for one structure; an empty list if the structure contains no error} */
    List<String> of(StructSchema struct) {
        List<String> errors = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            if (ERRORS.contains(field.name())) {
                errors.addAll(List.of("if (this." + field.name() + " != 0) {", told(field, struct), "}"));
            }
        }
        for (FieldSchema field : struct.fields()) {
            if (field.type() instanceof Array array
                    && array.element() instanceof Struct nested
                    && holdsErrors(nested)) {
                errors.addAll(
                        ifPresent(field, "this." + field.name() + ".forEach(each -> each.tellRefusals(subjects));"));
            }
        }
        if (errors.isEmpty()) {
            return errors;
        }
        List<String> lines = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            String name = SubjectCode.name(field.type(), field, "this." + field.name());
            if (!name.isEmpty()) {
                lines.addAll(ifPresent(field, name + ";"));
            }
        }
        lines.addAll(errors);
        return lines;
    }

    private static String told(FieldSchema error, StructSchema struct) {
        boolean hasText = struct.fields().stream()
                .anyMatch(field -> field.name().equals("errorMessage") && field.type() == Scalar.STRING);
        return "subjects.refused(this." + error.name() + ", " + (hasText ? "this.errorMessage" : "null") + ");";
    }

    private boolean holdsErrors(Struct type) {
        return message.structs().stream()
                .filter(nested -> nested.name().equals(type.name()))
                .anyMatch(nested -> !of(nested).isEmpty());
    }

    private static List<String> ifPresent(FieldSchema field, String statement) {
        return field.isNullable()
                ? List.of("if (this." + field.name() + " != null) {", statement, "}")
                : List.of(statement);
    }
}
