package io.embeddedcluster.corpus.sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/** The connection of one thread to its database. After an error, the next call opens a new connection. */
final class Session implements AutoCloseable {

    private final String url;
    private final Properties settings;
    private Connection connection;

    private Session(Properties addresses, Properties settings) {
        this.url = addresses.getProperty("sql.db.url");
        this.settings = settings;
    }

    static Session ofPostgres(Properties addresses) {
        return new Session(addresses, timeouts());
    }

    static Session ofH2(Properties addresses) {
        Properties login = new Properties();
        login.setProperty("user", "sa");
        login.setProperty("password", "");
        return new Session(addresses, login);
    }

    /** {@return settings with which neither PostgreSQL nor its driver waits for a silent peer for ever} */
    static Properties timeouts() {
        Properties timeouts = new Properties();
        timeouts.setProperty("socketTimeout", "10");
        timeouts.setProperty("options", "-c idle_in_transaction_session_timeout=15s");
        return timeouts;
    }

    Connection connection() throws SQLException {
        if (connection == null) {
            connection = DriverManager.getConnection(url, settings);
            connection.setAutoCommit(false);
        }
        return connection;
    }

    <T> T transaction(Work<T> work) throws SQLException, InterruptedException {
        try {
            T result = work.run(connection());
            connection.commit();
            return result;
        } catch (SQLException failed) {
            close();
            throw failed;
        }
    }

    @Override
    public void close() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException broken) {
            // The server rolls back when it notices the end of the connection.
        } finally {
            connection = null;
        }
    }

    /** The statements of one transaction. */
    interface Work<T> {
        T run(Connection connection) throws SQLException, InterruptedException;
    }
}
