package io.embeddedcluster.sql.internal.engine;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A connection of the testkit that stays open, because a login takes much longer than a query. Threading: any thread but an event loop. */
public final class OwnConnection implements AutoCloseable {
    private static final int LIMIT_SECONDS = 120;

    private final Login login;
    private final Setup setup;
    private @Nullable Connection kept;

    /** Prepares a new connection. */
    public interface Setup {
        void prepare(Connection connection) throws SQLException;
    }

    /** Does not connect yet. */
    public OwnConnection(Login login, Setup setup) {
        this.login = login;
        this.setup = setup;
    }

    /** {@return the connection; a new connection if the last connection has ended} */
    public synchronized Connection get() throws SQLException {
        Connection connection = kept;
        if (connection == null || !connection.isValid(LIMIT_SECONDS)) {
            close();
            connection = login.open();
            kept = connection;
            connection.setNetworkTimeout(Runnable::run, LIMIT_SECONDS * 1_000);
            setup.prepare(connection);
        }
        return connection;
    }

    @Override
    public synchronized void close() {
        try {
            if (kept != null) {
                kept.close();
            }
        } catch (SQLException hasEnded) {
            // The server has stopped.
        }
    }
}
