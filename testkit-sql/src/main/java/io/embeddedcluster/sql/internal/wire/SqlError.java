package io.embeddedcluster.sql.internal.wire;

/** The errors that a link can cause. */
public enum SqlError {
    // Reference databases#faults-by-name: `deadlock` | `statement(…).deadlock()` | the database chooses the transaction
    // as the victim of a deadlock. PostgreSQL answers with the error 40P01, and MySQL with the error 1213
    DEADLOCK,
    // Reference databases#faults-by-name: `serialization-failure` | `serializationFailure()`, on `statement(…)` or
    // `commit()` | PostgreSQL answers with the error 40001, as after a conflict with another transaction
    SERIALIZATION_FAILURE,
    // Reference databases#faults-by-name: `end-session` | `endSession()`, on `statement(…)` or `commit()` | the
    // database ends the session. PostgreSQL answers with the error 57P01, and MySQL closes the connection
    ENDED_SESSION
}
