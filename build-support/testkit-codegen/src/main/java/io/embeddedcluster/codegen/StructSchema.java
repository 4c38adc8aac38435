package io.embeddedcluster.codegen;

import java.util.List;

/**
 * A structure: the message itself, or a structure inside it.
 *
 * @param name the name of its class
 * @param versions the versions of the message that can contain it
 * @param fields the fields, in the order in which they are sent
 */
record StructSchema(String name, Versions versions, List<FieldSchema> fields) {

    StructSchema {
        fields = List.copyOf(fields);
    }
}
