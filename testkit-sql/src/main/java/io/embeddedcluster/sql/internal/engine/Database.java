package io.embeddedcluster.sql.internal.engine;

/**
 * The database behind a link.
 *
 * @param isFresh whether the testkit gives each run of an exploration the same data
 * @param closing runs when the link has closed
 * @param versionHint a sentence for the errors of a server that is older than the test expects; otherwise empty
 */
public record Database(Login login, boolean isFresh, Runnable closing, String versionHint) {

    /** Describes a server whose version needs no hint in its errors. */
    public Database(Login login, boolean isFresh, Runnable closing) {
        this(login, isFresh, closing, "");
    }
}
