package io.embeddedcluster.registry.internal.format.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.Collection;
import java.util.IdentityHashMap;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/** Checks the defaults of fields. Avro's parser would check a default again for each default that builds on it, which can double the work for each record. */
final class AvroDefaults {

    private final IdentityHashMap<JsonNode, IdentityHashMap<Schema, Boolean>> verdicts = new IdentityHashMap<>();

    private AvroDefaults() {}

    /** Throws a {@link RegistryException} if a field of these named types has a default that does not fit its type. */
    static void check(Collection<Schema> namedTypes) {
        for (Schema type : namedTypes) {
            if (type.getType() == Schema.Type.RECORD) {
                type.getFields().stream().filter(Schema.Field::hasDefaultValue).forEach(field -> check(type, field));
            }
        }
    }

    private static void check(Schema record, Schema.Field field) {
        if (!new AvroDefaults().fits(Accessor.defaultValue(field), field.schema())) {
            throw RegistryException.invalidSchema(
                    "the default of the field " + record.getFullName() + "." + field.name()
                            + " is no value of its type " + field.schema().getFullName());
        }
    }

    private boolean fits(JsonNode value, Schema type) {
        return switch (type.getType()) {
            case UNION -> fitsUnion(value, type);
            case ARRAY -> value.isArray() && value.valueStream().allMatch(item -> fits(item, type.getElementType()));
            case MAP -> value.isObject() && value.valueStream().allMatch(item -> fits(item, type.getValueType()));
            case RECORD ->
                value.isObject()
                        && type.getFields().stream()
                                .allMatch(field -> value.has(field.name())
                                        ? fits(value.get(field.name()), field.schema())
                                        : field.hasDefaultValue());
            default -> type.isValidDefault(value);
        };
    }

    /** Only a union visits a value more than once. */
    private boolean fitsUnion(JsonNode value, Schema union) {
        IdentityHashMap<Schema, Boolean> ofValue = verdicts.computeIfAbsent(value, first -> new IdentityHashMap<>(1));
        Boolean verdict = ofValue.get(union);
        if (verdict == null) {
            verdict = union.getTypes().stream().anyMatch(branch -> fits(value, branch));
            ofValue.put(union, verdict);
        }
        return verdict;
    }
}
