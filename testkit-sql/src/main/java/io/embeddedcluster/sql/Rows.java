package io.embeddedcluster.sql;

import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.engine.OwnConnection;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import io.embeddedcluster.sql.internal.text.SqlScanner;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import io.embeddedcluster.sql.internal.wire.Dialect;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.EffectsCheck;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The committed rows of a query. Each call asks the server again, on a connection that no fault reaches. Threading: any thread but an event loop. */
public final class Rows {

    private static final int QUERY_SECONDS = 30;
    private static final Pattern ORDER_BY = Pattern.compile("(?i)\\border\\s+by\\b");

    private final JoinedWorld world;
    private final SqlEngine engine;
    private final String query;
    private final String table;

    Rows(JoinedWorld world, SqlEngine engine, String query) {
        List<SqlStatement> statements = new SqlScanner(
                        engine.url().isMySql(), engine.url().isMySql())
                .scan(StandardCharsets.UTF_8.encode(query));
        if (statements.size() != 1 || statements.get(0).verb() != Verb.SELECT) {
            throw new IllegalArgumentException("query: \"" + query + "\" (expected: one SELECT from a table)");
        }
        this.world = world;
        this.engine = engine;
        this.query = query;
        table = statements.get(0).target();
        world.timeline().start();
    }

    /**
     * Returns the value of each row as a text; {@code "null"} for NULL.
     *
     * @throws IllegalArgumentException if the query has several columns
     * @throws ClusterStateException if the query fails, or takes more than 30 s
     */
    public List<String> values() {
        try {
            return read(engine.reader());
        } catch (SQLException failure) {
            throw new EngineException("the rows of " + table + " cannot be read: " + Login.withoutSecrets(failure));
        }
    }

    private List<String> read(OwnConnection reader) throws SQLException {
        synchronized (reader) {
            try (Statement statement = reader.get().createStatement()) {
                statement.setQueryTimeout(QUERY_SECONDS);
                // With setReadOnly, a driver would change its session, which a proxy can pass on to other clients.
                statement.execute(engine.url().dialect() == Dialect.H2 ? "BEGIN" : "START TRANSACTION READ ONLY");
                try {
                    return values(statement.executeQuery(query));
                } finally {
                    statement.execute("ROLLBACK");
                }
            }
        }
    }

    private List<String> values(ResultSet rows) throws SQLException {
        if (rows.getMetaData().getColumnCount() != 1) {
            throw new IllegalArgumentException("query: \"" + query + "\" (expected: one column)");
        }
        List<String> values = new ArrayList<>();
        while (rows.next()) {
            values.add(String.valueOf(rows.getString(1)));
        }
        return values;
    }

    /** {@return the number of {@link #values}, to wait for the application} */
    public long count() {
        return values().size();
    }

    /** Returns the checks of these rows. The order of the query counts as the order of the effects, so {@code inOrderPerKey} refuses a query without {@code order by}. If the test calls no check, the test fails at its end. */
    public EffectsCheck<String> check() {
        return world.checkOfStored("stored in " + table, guarantee -> {
            if (guarantee == Guarantee.IN_ORDER_PER_KEY
                    && !ORDER_BY.matcher(query).find()) {
                throw new IllegalArgumentException(
                        "query: \"" + query + "\" returns its rows in any order (expected: an order by)");
            }
            return values();
        });
    }
}
