package io.embeddedcluster.fault;

/** The kinds of requests to a schema registry. The name of a moment has a space instead of the underscore, as in {@code GET SCHEMA}. */
public enum SchemaRegistryRequest {
    /** Adds a schema to a subject. */
    REGISTER,
    /** Asks for the id and the version of a schema in a subject. */
    LOOK_UP,
    /** Asks for the schema with an id or a GUID. */
    GET_SCHEMA,
    /** Asks for one version of a subject, such as the latest. */
    GET_VERSION,
    /** Asks which subject belongs to a topic. */
    GET_ASSOCIATIONS,
    /** Asks whether a subject would accept a schema. */
    CHECK_COMPATIBILITY,
    /** Asks for a list, as of subjects, versions or schemas. */
    LIST,
    /** Deletes a subject or a version. */
    DELETE_SCHEMA,
    /** Asks for a level of compatibility or for a mode. */
    GET_CONFIG,
    /** Changes or deletes a level of compatibility or a mode. */
    SET_CONFIG
}
