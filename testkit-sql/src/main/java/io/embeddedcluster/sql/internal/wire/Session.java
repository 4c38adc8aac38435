package io.embeddedcluster.sql.internal.wire;

import java.util.Optional;

/** The state of one connection, as the answers of the server show it. */
public final class Session {
    /** The {@link #rowCount} of a request with at least one row, if the number is not known. */
    public static final long SOME_ROWS = -1;

    boolean isLoggedIn;
    boolean isInTransaction;
    boolean isAutoCommit = true;
    boolean isAborted;
    long rowCount;
    String sqlState = "";
    Optional<Boolean> hasWritten = Optional.empty();

    Session() {}

    void beginAnswer() {
        rowCount = 0;
        sqlState = "";
        hasWritten = Optional.empty();
    }

    /** {@return a task that brings the facts of the last answer back after a hidden request} */
    Runnable saveAnswer() {
        long savedCount = rowCount;
        String savedState = sqlState;
        Optional<Boolean> savedWritten = hasWritten;
        return () -> {
            rowCount = savedCount;
            sqlState = savedState;
            hasWritten = savedWritten;
        };
    }

    /** {@return whether the transaction of the last request has written; empty if the server has not said it} */
    public Optional<Boolean> hasWritten() {
        return hasWritten;
    }

    /** {@return whether the server takes statements} */
    public boolean isLoggedIn() {
        return isLoggedIn;
    }

    /** {@return whether a transaction is open, also if it has failed} */
    public boolean isInTransaction() {
        return isInTransaction;
    }

    /** {@return whether the writes of the present request need no COMMIT} */
    public boolean commitsAtOnce() {
        return isAutoCommit && !isInTransaction;
    }

    /** {@return whether the server has given up the transaction after an error} */
    public boolean isAborted() {
        return isAborted;
    }

    /** {@return how many rows the last request has read or written} */
    public long rowCount() {
        return rowCount;
    }

    /** {@return the code of the error of the last request, or an empty text} */
    public String sqlState() {
        return sqlState;
    }
}
