package io.embeddedcluster.sql.internal.wire;

/**
 * A PostgreSQL that the testkit has started on this machine. Its link keeps it away from the files and programs of the machine.
 *
 * @param versionHint a sentence for the errors of a server that is older than the test expects; otherwise empty
 */
public record OwnPostgres(String versionHint) {}
