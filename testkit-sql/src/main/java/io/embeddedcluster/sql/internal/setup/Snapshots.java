package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.explore.RunData;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.sql.internal.engine.Login;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves the rows and counters of one server in memory. To restore them, it removes the newer objects, and rewrites the tables that have changed.
 * A copy of a template would end the connections of a static pool, and takes longer.
 *
 * <p>Threading: one thread at a time.
 */
public final class Snapshots implements RunData.Store, AutoCloseable {
    private static final int MOST_CHARS = 64 << 20;
    private static final int LIMIT_MILLIS = 120_000;

    /** MySQL cannot switch a trigger off, so the rows of one table can change another table again. */
    private static final int MOST_ROUNDS = 4;

    private static final int UNKNOWN_THREAD_OF_MYSQL = 1094;

    private final Login admin;
    private final Catalog catalog;

    /** A new connection reads the catalog much more slowly. */
    private @Nullable Connection kept;

    private record Snapshot(Set<String> removals, Map<String, String> contents) {}

    /** @param admin a superuser; for MySQL, the URL must allow several statements in one text */
    public Snapshots(Login admin) {
        this.admin = admin;
        catalog = admin.url().isMySql() ? Catalog.MYSQL : Catalog.POSTGRESQL;
    }

    @Override
    public Runnable save() {
        try {
            Connection main = connection();
            Snapshot ofMain = read(main);
            Map<String, Snapshot> ofOthers = new LinkedHashMap<>();
            for (String name : list(main, catalog.otherDatabases())) {
                try (Connection other = open(admin.to(name))) {
                    ofOthers.put(name, read(other));
                }
            }
            return () -> restore(ofMain, ofOthers);
        } catch (SQLException e) {
            throw failure("saved", e);
        }
    }

    private void restore(Snapshot ofMain, Map<String, Snapshot> ofOthers) {
        try {
            Connection main = connection();
            endTransactions(main);
            write(main, ofMain);
            for (String name : list(main, catalog.otherDatabases())) {
                try (Connection other = open(admin.to(name))) {
                    write(other, Objects.requireNonNull(ofOthers.get(name)));
                }
            }
        } catch (SQLException e) {
            throw failure("restored", e);
        }
    }

    private static EngineException failure(String step, SQLException cause) {
        return new EngineException(
                "the database of the container cannot be " + step + ": " + Login.withoutUrl(cause)
                        + " (expected: a container that ends with its class, or -D" + ConfigurationParameters.SQL_LINKS
                        + "=false)",
                cause);
    }

    private Connection connection() throws SQLException {
        if (kept == null || !kept.isValid(0)) {
            close();
            kept = open(admin);
        }
        return kept;
    }

    private Connection open(Login login) throws SQLException {
        Connection connection = login.open();
        connection.setNetworkTimeout(Runnable::run, LIMIT_MILLIS);
        execute(connection, catalog.session());
        return connection;
    }

    private Snapshot read(Connection connection) throws SQLException {
        return new Snapshot(Set.copyOf(list(connection, catalog.removals())), contents(connection));
    }

    private Map<String, String> contents(Connection connection) throws SQLException {
        Map<String, String> contents = new TreeMap<>();
        List<String> readers = list(connection, catalog.readers());
        long charCount = 0;
        try (Statement statement = connection.createStatement()) {
            for (boolean hasMore = !readers.isEmpty() && statement.execute(String.join(";", readers));
                    hasMore;
                    hasMore = statement.getMoreResults()) {
                ResultSet row = statement.getResultSet();
                String script = row.next() ? row.getString(2) : null;
                if (script == null || charCount + script.length() > MOST_CHARS) {
                    throw new SQLException("the rows of " + row.getString(1) + " are too large");
                }
                charCount += script.length();
                contents.put(row.getString(1), script);
            }
        }
        return contents;
    }

    /** A run can leave a transaction with its locks behind. */
    private void endTransactions(Connection connection) throws SQLException {
        for (String ending : list(connection, catalog.endings())) {
            try {
                execute(connection, ending);
            } catch (SQLException mayHaveEnded) {
                if (mayHaveEnded.getErrorCode() != UNKNOWN_THREAD_OF_MYSQL) {
                    throw mayHaveEnded;
                }
            }
        }
    }

    private void write(Connection connection, Snapshot saved) throws SQLException {
        for (String removal : list(connection, catalog.removals())) {
            if (!saved.removals().contains(removal)) {
                execute(connection, removal);
            }
        }
        for (int round = 0; round < (admin.url().isMySql() ? MOST_ROUNDS : 1); round++) {
            String changes = contents(connection).entrySet().stream()
                    .flatMap(present -> Stream.ofNullable(saved.contents().get(present.getKey()))
                            .filter(old -> !old.equals(present.getValue())))
                    .collect(Collectors.joining(";"));
            if (changes.isEmpty()) {
                return;
            }
            execute(connection, changes);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    /** The server keeps the plan of a prepared statement. */
    private static List<String> list(Connection connection, String query) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query);
                ResultSet rows = statement.executeQuery()) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    @Override
    public void close() {
        try {
            if (kept != null) {
                kept.close();
            }
        } catch (SQLException hasEnded) {
            // The container has stopped.
        }
    }
}
