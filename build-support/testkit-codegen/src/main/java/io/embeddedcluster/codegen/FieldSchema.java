package io.embeddedcluster.codegen;

import java.util.OptionalInt;

/**
 * One field of a structure.
 *
 * @param name the name in Java, for example {@code throttleTimeMs}
 * @param type the type of the value
 * @param versions the versions that have the field
 * @param nullableVersions the versions in which the value can be null
 * @param flexibleVersions the versions in which the length of the value has the compact form
 * @param tag the number of a tagged field; empty for other fields
 * @param ignorable whether the value can be dropped silently in a version without the field
 * @param entityType the kind of entity that the field names, for example {@code topicName}; empty if it names none
 * @param defaultValue a Java expression for the default value
 */
record FieldSchema(
        String name,
        FieldType type,
        Versions versions,
        Versions nullableVersions,
        Versions flexibleVersions,
        OptionalInt tag,
        boolean ignorable,
        String entityType,
        String defaultValue) {

    /** {@return whether the value can be null in any version, or before it is set} */
    boolean isNullable() {
        return !nullableVersions.isEmpty() || defaultValue.equals("null");
    }

    /** {@return the declared Java type} */
    String javaType() {
        if (!isNullable()) {
            return type.javaType();
        }
        return type == FieldType.Scalar.BYTES ? "byte @Nullable []" : "@Nullable " + type.javaType();
    }
}
