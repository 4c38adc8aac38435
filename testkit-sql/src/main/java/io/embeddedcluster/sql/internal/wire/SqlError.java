package io.embeddedcluster.sql.internal.wire;

/** The errors that a link can cause. */
public enum SqlError {
    DEADLOCK,
    SERIALIZATION_FAILURE,
    ENDED_SESSION
}
