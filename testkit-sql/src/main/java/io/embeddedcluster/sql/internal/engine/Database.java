package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.sql.internal.wire.OwnPostgres;
import java.util.Optional;

/**
 * The database behind a link.
 *
 * @param isFresh whether the testkit gives each run of an exploration the same data
 * @param closing runs when the link has closed
 * @param own empty unless the testkit has started the server
 */
public record Database(Login login, boolean isFresh, Runnable closing, Optional<OwnPostgres> own) {

    /** Describes a server that the testkit has not started. */
    public Database(Login login, boolean isFresh, Runnable closing) {
        this(login, isFresh, closing, Optional.empty());
    }
}
