package io.embeddedcluster.sql.internal.engine;

/**
 * The database behind a link.
 *
 * @param isFresh whether the testkit gives each run of an exploration the same data
 * @param closing runs when the link has closed
 */
public record Database(Login login, boolean isFresh, Runnable closing) {}
