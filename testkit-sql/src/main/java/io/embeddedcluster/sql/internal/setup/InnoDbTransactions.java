package io.embeddedcluster.sql.internal.setup;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Ends the transactions that a run has left behind in MySQL or MariaDB, because they hold locks. */
final class InnoDbTransactions {
    private static final int MOST_TRIES = 50;

    private static final int MOST_LOOKS_AT_CONNECTION = 500;

    private static final String CONNECTIONS =
            "select trx_mysql_thread_id from information_schema.innodb_trx where trx_mysql_thread_id not in (0, connection_id())";

    private InnoDbTransactions() {}

    /** {@return the ids of the prepared transactions} */
    static Set<String> prepared(AdminSession session) throws SQLException {
        Set<String> ids = new HashSet<>();
        try (Statement statement = session.connection().createStatement();
                ResultSet rows = statement.executeQuery("xa recover")) {
            while (rows.next()) {
                String both = HexFormat.of().formatHex(rows.getBytes("data"));
                int end = 2 * rows.getInt("gtrid_length");
                ids.add("x'" + both.substring(0, end) + "', x'" + both.substring(end) + "', "
                        + rows.getLong("formatID"));
            }
        }
        return ids;
    }

    /** @param spared the ids of the prepared transactions that stay */
    static void end(AdminSession session, Set<String> spared) throws SQLException {
        refresh(session);
        List<String> connections = session.list(CONNECTIONS);
        for (String connection : connections) {
            session.attempt("kill " + connection);
        }
        Set<String> prepared = prepared(session);
        prepared.removeAll(spared);
        if (!prepared.isEmpty()) {
            for (String connection : connections) {
                awaitEnd(session, connection);
            }
        }
        for (String id : prepared) {
            session.attempt("xa rollback " + id);
        }
    }

    /**
     * A prepared transaction belongs to its connection until this connection has ended. observed: while the connection ends, MariaDB can confirm
     * a rollback, forget the id of the transaction, and keep its locks.
     */
    private static void awaitEnd(AdminSession session, String connection) throws SQLException {
        String query = "select id from information_schema.processlist where id = " + connection;
        for (int count = 0;
                count < MOST_LOOKS_AT_CONNECTION && !session.list(query).isEmpty();
                count++) {
            session.execute("do sleep(0.02)");
        }
    }

    /**
     * The table {@code innodb_trx} is a cache, which the server fills again only if no client has read it for 100 ms. This method returns when the table
     * has all transactions that were open at its call. The server sleeps, because the clock of a worker would jump.
     */
    private static void refresh(AdminSession session) throws SQLException {
        for (int count = 0; count < MOST_TRIES; count++) {
            if (showsItsReader(session)) {
                return;
            }
            session.execute("do sleep(0.11)");
        }
        throw new SQLException("another client reads innodb_trx so often that the server never fills it again");
    }

    /** Only a new content of the table can have the text of the query that reads it. */
    private static boolean showsItsReader(AdminSession session) throws SQLException {
        session.execute("set transaction isolation level repeatable read; start transaction with consistent snapshot");
        try {
            return !session.rowsOfAll(List.of("select 1 from information_schema.innodb_trx where trx_query like '%"
                            + UUID.randomUUID() + "%'"))
                    .isEmpty();
        } finally {
            session.execute("commit");
        }
    }
}
