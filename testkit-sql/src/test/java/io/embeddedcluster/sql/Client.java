package io.embeddedcluster.sql;

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One connection of the real driver. */
final class Client implements AutoCloseable {

    final Connection connection;

    /** The driver has thrown an exception. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Failure(SQLException cause) {
            super(cause.getClass().getSimpleName() + " " + cause.getSQLState() + " " + cause.getErrorCode(), cause);
        }
    }

    interface Call<T> {
        T run() throws SQLException;
    }

    Client(String url) {
        this(url, Server.USER);
    }

    Client(String url, String user) {
        connection = call(() -> DriverManager.getConnection(url, user, Server.PASSWORD));
    }

    private static <T> T call(Call<T> call) {
        try {
            return call.run();
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    void begin(int isolation) {
        call(() -> {
            connection.setTransactionIsolation(isolation);
            connection.setAutoCommit(false);
            return true;
        });
    }

    void begin() {
        begin(Connection.TRANSACTION_READ_COMMITTED);
    }

    /** {@return the first column} */
    List<String> run(String sql, Object... values) {
        return call(() -> {
            List<String> column = new ArrayList<>();
            if (sql.equals("commit")) {
                connection.commit();
                return column;
            }
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (int index = 0; index < values.length; index++) {
                    statement.setObject(index + 1, values[index]);
                }
                for (ResultSet rows = statement.execute() ? statement.getResultSet() : null;
                        rows != null && rows.next(); ) {
                    column.add(rows.getString(1));
                }
            }
            return column;
        });
    }

    /** {@return for each statement, "ok" or the class and the codes of its exception} */
    List<String> outcomes(String... statements) {
        return Stream.of(statements).map(sql -> outcome(() -> run(sql))).toList();
    }

    String outcomeOfCall(String sql, String value) {
        return outcome(() -> call(() -> {
            try (CallableStatement statement = connection.prepareCall(sql)) {
                statement.setString(1, value);
                return statement.execute();
            }
        }));
    }

    /** {@return the name and the value of each field} */
    String table(String sql) {
        return call(() -> {
            List<String> fields = new ArrayList<>();
            try (PreparedStatement statement = connection.prepareStatement(sql);
                    ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        fields.add(rows.getMetaData().getColumnLabel(column) + "=" + rows.getObject(column));
                    }
                }
            }
            return String.join(" ", fields);
        });
    }

    private static String outcome(Runnable work) {
        try {
            work.run();
            return "ok";
        } catch (Failure failure) {
            return failure.getMessage();
        }
    }

    @Override
    public void close() {
        call(() -> {
            connection.close();
            return true;
        });
    }
}
