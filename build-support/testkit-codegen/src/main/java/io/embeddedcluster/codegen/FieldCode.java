package io.embeddedcluster.codegen;

import io.embeddedcluster.codegen.FieldType.Array;
import io.embeddedcluster.codegen.FieldType.Scalar;
import io.embeddedcluster.codegen.FieldType.Struct;

/**
 * The Java expressions that read, write and compare one field.
 *
 * @param field the field
 * @param struct the structure that contains the field
 */
record FieldCode(FieldSchema field, StructSchema struct) {

    /** {@return the name of the field in error messages, as a Java literal} */
    String label() {
        return "\"" + struct.name() + "." + field.name() + "\"";
    }

    /** {@return the condition on the version for the presence of the field} */
    String present() {
        return field.versions().conditionWithin(struct.versions());
    }

    /** {@return the condition on the version under which the field can be null; the version is known to have the field} */
    String nullable() {
        return field.nullableVersions().conditionWithin(field.versions());
    }

    /** {@return the condition on the version under which the length has the compact form; the version is known to have the field} */
    String compact() {
        String condition = field.flexibleVersions().conditionWithin(field.versions());
        return condition.equals("true") || condition.equals("false") ? condition : "flexible";
    }

    /** {@return the field as a qualified expression, because some schemas have fields named {@code value} or {@code version}} */
    String self() {
        return "this." + field.name();
    }

    String read() {
        return switch (nullable()) {
            case "true" -> read(field.type(), true);
            case "false" -> read(field.type(), false);
            default -> nullable() + " ? " + read(field.type(), true) + " : " + read(field.type(), false);
        };
    }

    private String read(FieldType type, boolean nullable) {
        String method = nullable ? "in.readNullable" : "in.read";
        if (type instanceof Scalar scalar) {
            return method + scalar.codec + "(" + label() + (scalar.hasLength() ? ", " + compact() : "") + ")";
        }
        if (type instanceof Struct) {
            String tagged = nullable && field.tag().isPresent() ? "Tagged" : "";
            return method + tagged + "Struct(" + label() + ", " + type.javaType() + "::new, version)";
        }
        FieldType element = ((Array) type).element();
        return element instanceof Struct
                ? method + "Structs(" + label() + ", " + compact() + ", " + element.javaType() + "::new, version)"
                : method + "Array(" + label() + ", " + compact() + ", () -> " + read(element, false) + ")";
    }

    String write(String out) {
        return write(out, field.type(), self(), field.isNullable());
    }

    private String write(String out, FieldType type, String value, boolean nullable) {
        String method = out + (nullable ? ".writeNullable" : ".write");
        if (type instanceof Scalar scalar) {
            return method + scalar.codec + "(" + value + (scalar.hasLength() ? ", " + compact() : "") + ")";
        }
        if (type instanceof Struct) {
            return nullable().equals("false")
                    ? value + ".write(" + out + ", version)"
                    : out + ".writeNullable" + (field.tag().isPresent() ? "Tagged" : "") + "Struct(" + value
                            + ", version)";
        }
        FieldType element = ((Array) type).element();
        return element instanceof Struct
                ? method + "Structs(" + value + ", " + compact() + ", version)"
                : method + "Array(" + value + ", " + compact() + ", element -> " + write(out, element, "element", false)
                        + ")";
    }

    /** {@return a condition that is true if the field does not have its default value} */
    String differsFromDefault() {
        String name = self();
        if (field.defaultValue().equals("null")) {
            return name + " != null";
        }
        if (field.type() instanceof Scalar scalar && scalar.isPrimitive()) {
            return switch (field.defaultValue()) {
                case "false" -> name;
                case "true" -> "!" + name;
                default -> name + " != " + field.defaultValue();
            };
        }
        if (field.type() instanceof Array) {
            return field.isNullable() ? name + " == null || !" + name + ".isEmpty()" : "!" + name + ".isEmpty()";
        }
        if (field.type() == Scalar.BYTES) {
            return field.isNullable() ? name + " == null || " + name + ".length != 0" : name + ".length != 0";
        }
        return "!" + field.defaultValue() + ".equals(" + name + ")";
    }

    String equalsOther() {
        String name = field.name();
        if (field.type() == Scalar.BYTES) {
            return "Arrays.equals(" + self() + ", that." + name + ")";
        }
        if (field.type() == Scalar.FLOAT64) {
            return "Double.compare(" + self() + ", that." + name + ") == 0";
        }
        return field.type() instanceof Scalar scalar && scalar.isPrimitive()
                ? self() + " == that." + name
                : "Objects.equals(" + self() + ", that." + name + ")";
    }

    String hash() {
        return field.type() == Scalar.BYTES ? "Arrays.hashCode(" + self() + ")" : self();
    }

    /** {@return the value as text; for bytes and records, only their number} */
    String print() {
        if (field.type() == Scalar.BYTES || field.type() == Scalar.RECORDS) {
            String size = self() + (field.type() == Scalar.BYTES ? ".length" : ".sizeBytes()") + " + \" bytes\"";
            return field.isNullable() ? "(" + self() + " == null ? \"null\" : " + size + ")" : size;
        }
        return self();
    }
}
