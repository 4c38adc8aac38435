package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StoredValues;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.sql.internal.memory.MemoryServer;
import io.embeddedcluster.sql.internal.wire.Dialect;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the committed rows of a database into texts. It leaves out times, and the columns that the database generates. It does not use the reader of
 * the engine, because its session needs short deadlines, and a thread of the test can hold this reader.
 *
 * <p>Threading: any thread but an event loop.
 */
final class TableValues {

    private static final int ANSWER_SECONDS = 10;
    private static final int ANSWER_MILLIS = ANSWER_SECONDS * 1_000;

    /** H2 can need the names in upper case. MariaDB needs the condition on both sides of the join, or it opens all its own tables. */
    private static final String COLUMNS = """
            SELECT C.TABLE_SCHEMA, C.TABLE_NAME, C.TABLE_SCHEMA = %1$s, COLUMN_NAME, DATA_TYPE, COLUMN_DEFAULT, %2$s
            FROM INFORMATION_SCHEMA.COLUMNS C JOIN INFORMATION_SCHEMA.TABLES T ON T.TABLE_SCHEMA = C.TABLE_SCHEMA AND T.TABLE_NAME = C.TABLE_NAME
            WHERE TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') AND C.TABLE_SCHEMA %3$s AND T.TABLE_SCHEMA %3$s
            ORDER BY ORDINAL_POSITION""";

    private static final String STANDARD_COLUMNS = COLUMNS.formatted(
            "CURRENT_SCHEMA",
            "IS_IDENTITY = 'YES' OR IS_GENERATED = 'ALWAYS'",
            "NOT IN ('information_schema', 'INFORMATION_SCHEMA', 'pg_catalog')");
    private static final String MYSQL_COLUMNS = COLUMNS.formatted(
            "DATABASE()", "EXTRA LIKE '%auto_increment%' OR GENERATION_EXPRESSION <> ''", "= DATABASE()");

    /** An {@code oid} is the number that PostgreSQL gives to a large object. */
    private static final Pattern UNSTEADY_TYPE = Pattern.compile("(?i)(date|time).*|oid");

    private static final Pattern GENERATING_DEFAULT = Pattern.compile("(?i)nextval\\(|next value for |uuid\\w*\\(");
    private static final Pattern BINARY_TYPE = Pattern.compile("(?i)binary|blob|bytea|java_object");

    /** Its rows have the duration of each migration, which two runs without faults can share by chance. */
    private static final String HISTORY_OF_FLYWAY = "flyway_schema_history";

    private final Login login;
    private final Dialect dialect;

    TableValues(Login login) {
        this.login = login;
        dialect = login.url().dialect();
    }

    /** {@return the rows of each table; empty if a table is locked, or if the server does not answer} */
    Optional<Map<Place, List<String>>> read() {
        try (Connection connection = login.open(driverSettings());
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, ANSWER_MILLIS);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            statement.execute(sessionSettings());
            Map<Table, List<Column>> tables = tables(statement);
            if (tables.size() > StoredValues.MAX_COUNT) {
                return Optional.empty();
            }
            StoredValues values = new StoredValues();
            for (Map.Entry<Table, List<Column>> table : tables.entrySet()) {
                values.add(place(table.getKey()), rows(statement, table.getKey(), table.getValue()).stream());
            }
            return values.result();
        } catch (SQLException | RuntimeException failure) {
            Log.of(TableValues.class).debug("the tables cannot be read: {}", Login.withoutSecrets(failure));
            return Optional.empty();
        }
    }

    private Map<String, String> driverSettings() {
        String limit = String.valueOf(dialect == Dialect.MYSQL ? ANSWER_MILLIS : ANSWER_SECONDS);
        return dialect == Dialect.H2
                ? Map.of(MemoryServer.WITHOUT_SCRIPT, "true")
                : Map.of("connectTimeout", limit, "socketTimeout", limit);
    }

    /** MySQL counts in seconds, and the other servers in milliseconds. */
    private String sessionSettings() {
        return switch (dialect) {
            case POSTGRESQL -> "SET lock_timeout = 200";
            case MYSQL -> "SET lock_wait_timeout = 1";
            case H2 -> "SET LOCK_TIMEOUT 200";
        };
    }

    private Map<Table, List<Column>> tables(Statement statement) throws SQLException {
        Map<Table, List<Column>> tables = new LinkedHashMap<>();
        try (ResultSet row = statement.executeQuery(dialect == Dialect.MYSQL ? MYSQL_COLUMNS : STANDARD_COLUMNS)) {
            while (row.next()) {
                Table table = new Table(row.getString(1), row.getString(2), row.getBoolean(3));
                List<Column> columns = tables.computeIfAbsent(table, first -> new ArrayList<>());
                String type = row.getString(5);
                boolean isGenerated = GENERATING_DEFAULT
                                .matcher(String.valueOf(row.getString(6)))
                                .find()
                        || row.getBoolean(7);
                if (!isGenerated && !UNSTEADY_TYPE.matcher(type).matches()) {
                    columns.add(new Column(
                            row.getString(4), BINARY_TYPE.matcher(type).find()));
                }
            }
        }
        tables.keySet().removeIf(table -> table.name().equalsIgnoreCase(HISTORY_OF_FLYWAY));
        return tables;
    }

    /** H2 turns the names that the application writes into upper case. */
    private Place place(Table table) {
        Place place = new Place(Place.Kind.TABLE, table.isInCurrentSchema() ? "" : table.schema(), table.name());
        return dialect == Dialect.H2 ? place.renamed(name -> name.toLowerCase(Locale.ROOT)) : place;
    }

    /** Without {@code ONLY}, PostgreSQL shows the rows of a partition in its parent too. */
    private List<String> rows(Statement statement, Table table, List<Column> columns) throws SQLException {
        String names = columns.stream().map(column -> quoted(column.name())).collect(Collectors.joining(", "));
        String source =
                (dialect == Dialect.POSTGRESQL ? "ONLY " : "") + quoted(table.schema()) + "." + quoted(table.name());
        int count = StoredValues.MAX_COUNT + 1;
        String limit = dialect == Dialect.MYSQL ? " LIMIT " + count : " FETCH FIRST " + count + " ROWS ONLY";
        List<String> rows = new ArrayList<>();
        try (ResultSet row =
                statement.executeQuery("SELECT " + (names.isEmpty() ? "1" : names) + " FROM " + source + limit)) {
            while (row.next()) {
                List<String> cells = new ArrayList<>();
                for (Column column : columns) {
                    cells.add(Secrets.labelled(column.name(), column.text(row, cells.size() + 1)));
                }
                rows.add(RecordText.joined(cells.stream()));
            }
        }
        return rows;
    }

    private String quoted(String name) {
        String quote = dialect == Dialect.MYSQL ? "`" : "\"";
        return quote + name.replace(quote, quote + quote) + quote;
    }

    private record Table(String schema, String name, boolean isInCurrentSchema) {}

    private record Column(String name, boolean isBinary) {
        String text(ResultSet row, int number) throws SQLException {
            if (!isBinary) {
                return String.valueOf(row.getString(number));
            }
            byte[] bytes = row.getBytes(number);
            return RecordText.of(bytes == null ? null : ByteBuffer.wrap(bytes));
        }
    }
}
