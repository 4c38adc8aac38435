package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.World;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other people share the only server connection of a PgBouncer that resets nothing. */
@Timeout(180)
@Tag("sql-servers")
@EmbeddedCluster(brokers = 1)
class PgBouncerTest {

    private static final String ORDER = "insert into orders values ('coat')";
    private static final String STATE = "select concat(current_setting('default_transaction_read_only'), ' ',"
            + " (select count(*) from pg_prepared_statements), ' ', (select count(*) from pg_cursors where name <> ''))";

    @ParameterizedTest
    @CsvSource({"transaction, extended", "transaction, simple", "session, extended"})
    void noFaultLeavesAnythingOnTheServer(String poolMode, String queryMode, World world) throws SQLException {
        String url = Server.pgBouncer(poolMode) + "?prepareThreshold=0&preferQueryMode=" + queryMode;
        try (Client other = new Client(url)) {
            other.run("create table if not exists orders (item text)");
        }
        SqlLink db = Sql.link(world, "db", url, Server.USER, Server.PASSWORD);
        for (Function<SqlRequestFaults, Fault> kind : List.<Function<SqlRequestFaults, Fault>>of(
                SqlRequestFaults::deadlock, SqlRequestFaults::serializationFailure, SqlRequestFaults::endSession)) {
            try (Fault fault = kind.apply(db.faults().statement("INSERT"));
                    Client shop = new Client(db.jdbcUrl())) {
                shop.outcomes("begin isolation level serializable", ORDER, "rollback");
                assertThat(fault.timesFired()).isOne();
            }
            assertOthersCanWrite(url);
        }

        // The client ends as in a JVM that dies: in a transaction, and without a last message.
        for (boolean isInTransaction : List.of(false, true)) {
            Client old = new Client(db.jdbcUrl());
            db.faults().failOver();
            assertThat(old.outcomes(ORDER, "select pg_is_in_recovery() from orders for update"))
                    .containsOnly("PSQLException 25006 0");
            old.connection.setAutoCommit(!isInTransaction);
            assertThat(old.run("select pg_is_in_recovery()")).containsExactly("t");
            old.connection.abort(Runnable::run);
            assertOthersCanWrite(url);
        }
    }

    private static void assertOthersCanWrite(String url) throws SQLException {
        try (Client other = new Client(url)) {
            assertThat(other.outcomes(ORDER)).containsExactly("ok");
            assertThat(other.run(STATE)).containsExactly("off 0 0");
            assertThat(other.connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        }
    }
}
