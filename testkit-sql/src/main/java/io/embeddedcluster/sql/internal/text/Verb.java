package io.embeddedcluster.sql.internal.text;

/** The kind of a statement. */
public enum Verb {
    SELECT,
    INSERT,
    UPDATE,
    DELETE,
    MERGE,
    COPY,
    TRUNCATE,
    CALL,
    DO,
    BEGIN,
    COMMIT,
    ROLLBACK,
    /** A client connects. */
    LOGIN,
    /** A setting, a health check, a look at the catalog, or a change of the schema. */
    OTHER;

    /** {@return whether the statement can change rows} */
    public boolean writes() {
        return switch (this) {
            case INSERT, UPDATE, DELETE, MERGE, COPY, TRUNCATE, CALL, DO -> true;
            default -> false;
        };
    }
}
