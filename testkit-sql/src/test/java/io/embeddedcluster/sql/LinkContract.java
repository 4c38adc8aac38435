package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.live.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests of a link with each server, and with each way in which a driver sends its statements. */
abstract class LinkContract extends LinkTestBase {

    LinkContract(Server server, String options) {
        super(server, options);
    }

    @Test
    void eachCommitHasItsTablesAlsoWhenTheDriverSendsNoText() throws SQLException {
        Client shop = linked();
        shop.begin();
        for (int count = 0; count < 8; count++) {
            shop.run("insert into orders values (?)", "coat");
            shop.run("insert into outbox values (?)", "coat");
            shop.run("commit");
            shop.run("select 1");
            shop.run("commit");
            assertThat(shop.connection.isValid(30)).isTrue();
        }

        assertThat(history())
                .hasSize(24)
                .containsOnly(
                        "insert into orders rows=1 OK",
                        "insert into outbox rows=1 OK",
                        "commit after INSERT into orders, outbox result=committed OK");
        assertThat(world.history().operations() + " " + world.journal().entries())
                .doesNotContain("coat", Server.PASSWORD);
    }

    @Test
    void largeBatchesResultsAndValuesPassUnchanged() throws SQLException {
        Client shop = linked();
        shop.begin();
        try (PreparedStatement insert = shop.connection.prepareStatement("insert into orders values (?)")) {
            for (int index = 0; index < 600; index++) {
                insert.setString(1, "order-" + index);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).hasSize(600);
        }
        shop.run("commit");
        try (PreparedStatement select = shop.connection.prepareStatement("select item from orders")) {
            select.setFetchSize(70);
            int count = 0;
            for (ResultSet rows = select.executeQuery(); rows.next(); ) {
                count++;
            }
            assertThat(count).isEqualTo(600);
        }
        String large = "x".repeat(17 << 20);

        assertThat(shop.run("select concat(?, '')", large).equals(List.of(large)))
                .isTrue();
        assertThat(shop.run("select count(*) from orders")).containsExactly("600");
    }

    @Test
    void resultThatFillsTheSocketHasEachRowOnce() {
        admin.run("insert into orders values ('a')" + ", ('a')".repeat(199));

        assertThat(linked().run("select repeat(a.item, 200) from orders a, orders b")
                        .size())
                .isEqualTo(40_000);
    }

    @Test
    void bytesMayArriveInPieces() {
        db.faults().connections().add(new Toxic.Slicer(3, 2, Duration.ofMillis(1)));

        assertThat(withOrders(linked().outcomes(ORDER))).containsExactly("ok", "coat");
    }

    @Test
    void lostCommitAndLostAnswerGiveOneErrorAndDifferentRows() {
        Fault lost = db.faults().commit().after("INSERT into orders").once().loseRequest();
        List<String> error = commitOrder(linked());
        assertThat(orders()).isEmpty();
        Fault unanswered = db.faults().commit().once().loseAnswer();

        assertThat(commitOrder(linked())).isEqualTo(error).last().asString().contains(" 08");
        assertThat(orders()).containsExactly("coat");
        assertThat(List.of(lost.timesFired(), unanswered.timesFired())).allMatch(count -> count == 1);
        assertThat(history()).last().isEqualTo("commit after INSERT into orders result=committed INFO");
    }

    private static List<String> commitOrder(Client shop) {
        shop.begin();
        return shop.outcomes(ORDER, "commit");
    }

    @Test
    void writeWithAutoCommitIsACommit() {
        Fault fault = db.faults().commit().after("INSERT into orders").closeAfter();

        assertThat(linked().outcomes(SELL_FIRST, ORDER))
                .startsWith("ok")
                .last()
                .asString()
                .contains(" 08");
        assertThat(fault.timesFired()).isOne();
        assertThat(orders()).containsExactly("coat");
    }

    @Test
    void laterTransactionOvertakesALateCommit() {
        Client slow = linked();
        Future<List<String>> outcomes;
        try (Fault late = db.faults().commit().once().hold()) {
            outcomes = inBackground(() -> commitOrder(slow));
            world.await().until("the COMMIT waits", () -> late.timesFired() == 1);
            linked().run("insert into orders values ('hat')");
            assertThat(orders()).containsExactly("hat");
        }

        assertThat(outcomes).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(List.of("ok", "ok"));
        assertThat(orders()).containsExactly("coat", "hat");
    }

    @Test
    void lateCommitArrivesAfterItsClientHasGivenUp() throws SQLException {
        Client shop = linked();
        shop.begin();
        shop.run(ORDER);
        shop.connection.setNetworkTimeout(Runnable::run, 200);
        try (Fault late = db.faults().commit().hold()) {
            assertThat(shop.outcomes("commit")).doesNotContain("ok");
            world.await().until("the COMMIT waits", () -> late.timesFired() == 1);
            assertThat(orders()).isEmpty();
        }

        world.await().until("the order is stored", () -> orders().size() == 1);
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert into orders values ('hat')", "rollback to savepoint s"})
    void deadlockIsLikeARealDeadlock(String next) throws Exception {
        Client other = connect(url);
        // PostgreSQL's victim looks for the deadlock first, and MySQL's victim has written less.
        if (server == Server.POSTGRESQL) {
            other.run("set deadlock_timeout = '1h'");
        }
        other.begin();
        other.run("insert into outbox values ('a')" + ", ('a')".repeat(50));
        other.run(SELL_SECOND);
        Client victim = withFirstLock(connect(url));
        Future<List<String>> winner = inBackground(() -> other.outcomes(SELL_FIRST, "commit"));
        if (server == Server.POSTGRESQL) {
            world.await()
                    .until(
                            "the winner waits",
                            () -> !victim.run(
                                            "select pid from pg_locks where pg_backend_pid() = any(pg_blocking_pids(pid))")
                                    .isEmpty());
        }
        List<String> real = afterSecondLock(victim, next);
        assertThat(winner.get()).containsOnly("ok");

        Fault fault = db.faults().statement("UPDATE stock").onCall(2).deadlock();

        assertThat(afterSecondLock(withFirstLock(linked()), next))
                .isEqualTo(real)
                .first()
                .asString()
                .contains(" 40");
        assertThat(fault.timesFired()).isOne();
    }

    private static Client withFirstLock(Client victim) {
        victim.begin();
        victim.run(ORDER);
        victim.run(SELL_FIRST);
        victim.run("savepoint s");
        return victim;
    }

    private List<String> afterSecondLock(Client victim, String next) {
        return withOrders(victim.outcomes(SELL_SECOND, next, "commit", SELL_SECOND, "commit"));
    }

    @Test
    void victimWithAutoCommitStoresNothingAndCanTryAgain() throws SQLException {
        Fault fault = db.faults().statement("INSERT").once().deadlock();
        try (PreparedStatement insert = linked().connection.prepareStatement("insert into orders values (?)")) {
            insert.setString(1, "coat");
            assertThatThrownBy(insert::execute).hasMessageContaining("eadlock");
            insert.execute();
        }

        assertThat(fault.timesFired()).isOne();
        assertThat(orders()).containsExactly("coat");
    }

    @Test
    void commitAfterASwallowedErrorIsAFindingButARetryIsNot() throws SQLException {
        Fault fault = db.faults().statement("UPDATE").deadlock();
        Client shop = linked();
        shop.begin();
        assertThat(shop.outcomes(ORDER, SELL_FIRST)).startsWith("ok");
        shop.connection.rollback();
        assertThat(withOrders(shop.outcomes(ORDER, "commit"))).containsExactly("ok", "ok", "coat");
        assertThat(world.history().findings()).isEmpty();

        assertThat(withOrders(shop.outcomes(ORDER, SELL_FIRST, "commit")))
                .hasSize(3)
                .endsWith("ok");

        assertThat(fault.timesFired()).isEqualTo(2);
        assertThat(world.history().findings())
                .singleElement()
                .asString()
                .startsWith("rolled-back-commit: the COMMIT after INSERT into orders");
    }

    @Test
    void transactionThatTheClientBeginsByHandHasTheFindingToo() {
        Fault fault = db.faults().statement("UPDATE").deadlock();

        assertThat(withOrders(linked().outcomes("BEGIN", ORDER, SELL_FIRST, "COMMIT")))
                .hasSize(4)
                .endsWith("ok");
        assertThat(fault.timesFired()).isOne();
        assertThat(world.history().findings()).singleElement().asString().startsWith("rolled-back-commit");
    }

    @Test
    void endedSessionIsLikeASessionThatAnOperatorEnds() {
        Client victim = withFirstLock(connect(url));
        boolean isPostgres = server == Server.POSTGRESQL;
        String id = victim.run(isPostgres ? "select pg_backend_pid()" : "select connection_id()")
                .get(0);
        admin.run(isPostgres ? "select pg_terminate_backend(" + id + ", 30000)" : "kill " + id);
        admin.run(SELL_FIRST);
        List<String> real = withOrders(victim.outcomes(SELL_SECOND));

        Fault fault = db.faults().statement("UPDATE").onCall(2).endSession();

        assertThat(withOrders(withFirstLock(linked()).outcomes(SELL_SECOND)))
                .isEqualTo(real)
                .hasSize(1)
                .doesNotContain("ok");
        assertThat(fault.timesFired()).isOne();
    }

    /** {@return a pool with one open connection} */
    private HikariDataSource pool() throws SQLException {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(db.jdbcUrl());
        pool.setUsername(Server.USER);
        pool.setPassword(Server.PASSWORD);
        pool.setMaximumPoolSize(1);
        pool.getConnection().close();
        return pool;
    }

    @Test
    void poolKeepsAnOldConnectionThatIsReadOnly() throws SQLException {
        try (HikariDataSource pool = pool()) {
            db.faults().failOver();

            for (boolean isAutoCommit : List.of(true, false)) {
                try (Connection old = pool.getConnection();
                        Statement statement = old.createStatement()) {
                    old.setAutoCommit(isAutoCommit);
                    assertThat(statement.execute("select item from orders")).isTrue();
                    assertThatThrownBy(() -> statement.execute(ORDER)).hasMessageContaining("read-only");
                }
            }
        }
        assertThat(withOrders(linked().outcomes(ORDER))).containsExactly("ok", "coat");
    }

    @Test
    void poolThatAsksForTheRoleStoresEachWrite() throws SQLException {
        String question = server == Server.POSTGRESQL ? "select pg_is_in_recovery()" : "select @@read_only";
        try (HikariDataSource pool = pool()) {
            db.faults().failOver();

            for (int count = 0; count < 3; count++) {
                Connection connection = pool.getConnection();
                try (Statement statement = connection.createStatement();
                        ResultSet role = statement.executeQuery(question)) {
                    if (role.next() && role.getBoolean(1)) {
                        pool.evictConnection(connection);
                        connection = pool.getConnection();
                    }
                }
                try (Connection checked = connection;
                        Statement statement = checked.createStatement()) {
                    statement.execute(ORDER);
                }
            }
        }
        assertThat(orders()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oldConnectionWritesAgainWhenTheFaultIsClosed(boolean isAutoCommit) throws SQLException {
        String question = server == Server.POSTGRESQL ? "select pg_is_in_recovery()" : "select @@read_only";
        Client old = linked();
        old.connection.setAutoCommit(isAutoCommit);
        List<String> asPrimary = admin.run(question);
        try (Fault failover = world.faults().at("INSERT into outbox").onCall(1).inject("read-only")) {
            linked().run("insert into outbox values ('a')");
            assertThat(old.run(question)).isNotEqualTo(asPrimary);
            assertThat(old.outcomes(ORDER)).doesNotContain("ok");
            assertThat(old.outcomes("rollback", "select 1")).containsOnly("ok");
            assertThat(failover.timesFired()).isOne();
        }

        assertThat(old.run(question)).isEqualTo(asPrimary);
        assertThat(withOrders(old.outcomes(ORDER, "COMMIT"))).containsExactly("ok", "ok", "coat");
    }

    final void createDrain() {
        admin.run(
                server == Server.POSTGRESQL
                        ? "create function drain() returns int language sql as $$" + ORDER + " returning 1$$"
                        : "create function drain() returns int sql security invoker begin " + ORDER
                                + "; return 1; end");
    }

    @Test
    void functionThatWritesIsAMomentAndKeepsItsCommit() {
        createDrain();
        assertAnswersGetLost(client -> client.outcomes("select drain()").get(0), "SELECT drain()");
    }

    /** Loses the answer of a write of one order: first with auto-commit, and then at its COMMIT. */
    final void assertAnswersGetLost(Function<Client, String> write, String name) {
        Fault alone = world.faults().at(name).onCall(1).inject("lose-answer");
        assertThat(write.apply(linked())).contains(" 08");
        Fault selected = db.faults().commit().after(name).once().loseRequest();
        assertThat(write.apply(linked())).contains(" 08");

        Fault atCommit = world.faults().at("COMMIT after " + name).onCall(1).inject("lose-answer");
        Client shop = linked();
        shop.begin();
        assertThat(write.apply(shop)).isEqualTo("ok");

        assertThat(shop.outcomes("commit")).singleElement().asString().contains(" 08");
        assertThat(List.of(alone, selected, atCommit)).allMatch(fault -> fault.timesFired() == 1);
        assertThat(orders()).containsExactly("coat", "coat");
    }

    @Test
    void requestThatWritesNothingIsNoCommit() {
        Fault fault = db.faults().commit().loseRequest();
        Client shop = linked();
        assertThat(shop.outcomes("select now()", "select concat('a', 'b')")).containsOnly("ok");
        shop.begin();

        assertThat(shop.outcomes("select version()", "delete from outbox", "select count(*) from stock", "commit"))
                .containsOnly("ok");
        assertThat(fault.timesFired()).isZero();
    }

    @Test
    void malformedMessageEndsOnlyItsConnection() throws IOException {
        Client shop = linked();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), HostPort.portOf(db.address()))) {
            socket.getOutputStream().write(new byte[8]);
            world.await()
                    .until(
                            "the link has ended the connection",
                            () -> world.journal().entries().toString().contains("reason=a message "));
        }
        assertThat(shop.outcomes(ORDER)).containsExactly("ok");
    }
}
