package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.internal.journal.Log;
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

/** The statements of a save or a restore on one connection. All values are texts. Threading: one thread at a time. */
record AdminSession(Connection connection) {
    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    /** {@return whether the server has executed a text} A restore goes on after a refusal, and then names the objects that differ. */
    boolean attempt(String sql) throws SQLException {
        try {
            execute(sql);
            return true;
        } catch (SQLException refusal) {
            if (connection.isClosed()) {
                throw refusal;
            }
            Log.of(AdminSession.class).debug("the server has refused: {}", Login.withoutSecrets(refusal));
            return false;
        }
    }

    /** The server keeps the plan of a prepared statement. */
    List<List<String>> rows(String query, String... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int index = 0; index < values.length; index++) {
                statement.setString(index + 1, values[index]);
            }
            return read(statement.executeQuery());
        }
    }

    /** {@return the rows of several queries, which need only one round trip} */
    List<List<String>> rowsOfAll(List<String> queries) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (boolean hasMore = !queries.isEmpty() && statement.execute(String.join(";", queries));
                    hasMore;
                    hasMore = statement.getMoreResults()) {
                rows.addAll(read(statement.getResultSet()));
            }
        }
        return rows;
    }

    private static List<List<String>> read(ResultSet result) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        while (result.next()) {
            List<String> row = new ArrayList<>();
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                row.add(Objects.toString(result.getString(column), ""));
            }
            rows.add(row);
        }
        return rows;
    }

    /** {@return the first column} */
    List<String> list(String query, String... values) throws SQLException {
        return rows(query, values).stream().map(row -> row.get(0)).toList();
    }

    /** {@return the second column by the first column, in the order of the rows} */
    static Map<String, String> byName(List<List<String>> rows) {
        Map<String, String> values = new LinkedHashMap<>();
        rows.forEach(row -> values.put(row.get(0), row.get(1)));
        return values;
    }
}
