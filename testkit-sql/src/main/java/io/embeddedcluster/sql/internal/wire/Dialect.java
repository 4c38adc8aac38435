package io.embeddedcluster.sql.internal.wire;

/** The kinds of databases. */
public enum Dialect {
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL,
    /** H2 in the memory of this JVM, behind the {@link CallProtocol}. */
    H2
}
