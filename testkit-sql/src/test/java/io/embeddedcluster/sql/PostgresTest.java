package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.Effects;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

@Tag("sql-servers")
class PostgresTest extends PostgresContract {

    PostgresTest() {
        super("");
    }

    @Test
    void serializationFailureAtACommitIsLikeARealConflict() {
        Client victim = withWriteAfterRead(connect(url));
        withWriteAfterRead(connect(url)).run("commit");
        admin.run("delete from orders");
        List<String> real = withOrders(victim.outcomes("commit", ORDER, "commit"));

        Fault fault = db.faults().commit().once().serializationFailure();

        assertThat(withOrders(withWriteAfterRead(linked()).outcomes("commit", ORDER, "commit")))
                .isEqualTo(real)
                .first()
                .asString()
                .contains("40001");
        assertThat(fault.timesFired()).isOne();
    }

    private static Client withWriteAfterRead(Client client) {
        client.begin(Connection.TRANSACTION_SERIALIZABLE);
        client.run("select count(*) from orders");
        client.run(ORDER);
        return client;
    }

    @Test
    void serializationFailureAtAnUpdateIsLikeARealConflict() {
        Client victim = connect(url);
        victim.begin(Connection.TRANSACTION_REPEATABLE_READ);
        victim.run(ORDER);
        admin.run(SELL_FIRST);
        List<String> real = withOrders(victim.outcomes(SELL_FIRST, ORDER, "commit"));
        Client shop = linked();
        shop.begin(Connection.TRANSACTION_REPEATABLE_READ);
        shop.run(ORDER);

        Fault fault = db.faults().statement("UPDATE").serializationFailure();

        assertThat(withOrders(shop.outcomes(SELL_FIRST, ORDER, "commit"))).isEqualTo(real);
        assertThat(fault.timesFired()).isOne();
    }

    @Test
    void serializationFailureComesOnlyAtItsIsolationLevel() {
        Fault fault = db.faults().commit().serializationFailure();
        Client shop = linked();
        shop.begin();

        assertThat(shop.outcomes(ORDER, "commit", "set transaction isolation level repeatable read", ORDER, "commit"))
                .containsOnly("ok");
        assertThat(shop.outcomes("set transaction isolation level serializable", ORDER, "commit"))
                .last()
                .asString()
                .contains("40001");
        assertThat(shop.outcomes(ORDER, "commit")).containsOnly("ok");
        assertThat(fault.timesFired()).isOne();
    }

    @Test
    void copyNotificationsAndCancelsPass() throws Exception {
        Client shop = linked();
        PGConnection driver = shop.connection.unwrap(PGConnection.class);
        assertThat(driver.getCopyAPI().copyIn("copy orders from stdin", new StringReader("coat\n".repeat(50_000))))
                .isEqualTo(50_000);
        assertThatThrownBy(() ->
                        driver.getCopyAPI().copyIn("copy stock from stdin", new StringReader("x\n".repeat(50_000))))
                .isInstanceOf(SQLException.class);
        assertThat(driver.getCopyAPI().copyOut("copy orders to stdout", new StringWriter()))
                .isEqualTo(50_000);
        assertThat(history())
                .containsExactly(
                        "copy into orders rows=50000 OK",
                        "copy into stock error=22P02 FAIL",
                        "select from orders rows=50000 OK");
        shop.run("listen orders");
        admin.run("notify orders");
        assertThat(driver.getNotifications(30_000)).hasSize(1);
        try (Statement sleep = shop.connection.createStatement()) {
            sleep.setQueryTimeout(1);
            assertThatThrownBy(() -> sleep.execute("select pg_sleep(100)")).hasMessageContaining("canceling statement");
        }
    }

    @Test
    void causeKnowsThatAListenerHasLostItsConnection() throws Exception {
        Client relay = linked();
        relay.run("listen orders");
        admin.run("notify orders");
        assertThat(relay.connection.unwrap(PGConnection.class).getNotifications(30_000))
                .hasSize(1);
        assertThat(factsForCauses()).isEmpty();

        assertThat(factsAfterEndOf(relay)).singleElement().asString().endsWith("until its next LISTEN");
    }

    @Test
    void causeKnowsThatALockHasEndedWithItsConnection() {
        Client leader = linked();
        leader.run("select pg_try_advisory_xact_lock(1)");
        leader.run("select pg_try_advisory_lock(1)");
        assertThat(factsForCauses()).isEmpty();

        assertThat(factsAfterEndOf(leader))
                .singleElement()
                .asString()
                .startsWith("a connection that had called pg_try_advisory_lock() has ended");
    }

    @Test
    void rowsAreCheckedAgainstTheirCauses() {
        Effects<String> accepted = world.effects("accepted");
        Rows stored = db.rows("select item from orders");
        accepted.add("coat");

        assertThatThrownBy(() -> stored.check().atLeastOnce(accepted))
                .hasMessageContaining("was never stored in orders");
        admin.run(ORDER);
        stored.check().happenedOnceFor(accepted);
        admin.run(ORDER);
        assertThatThrownBy(() -> stored.check().happenedOnceFor(accepted))
                .hasMessageContaining("was stored in orders twice");
        assertThatThrownBy(() -> stored.check().inOrderPerKey("orders")).hasMessageContaining("expected: an order by");
        assertThatThrownBy(db.rows("select * from stock")::count).hasMessageContaining("expected: one column");
        assertThatThrownBy(db.rows("select id from nothing")::count)
                .hasMessageContaining("the rows of nothing cannot be read");
    }

    @Test
    void replicationPassesAsBytesAndTheLinkKnowsIt() {
        Client reader =
                connect(db.jdbcUrl() + "&replication=database&preferQueryMode=simple&assumeMinServerVersion=10");

        assertThat(reader.run("IDENTIFY_SYSTEM")).hasSize(1);
        assertThat(unreadReasons()).contains("connections with replication pass as bytes");
    }
}
