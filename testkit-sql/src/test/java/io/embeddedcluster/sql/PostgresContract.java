package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;

/** The further tests for PostgreSQL whose way differs between simple and extended queries. */
abstract class PostgresContract extends LinkContract {

    private static final String WITH_OUTBOX =
            "with o as (insert into orders values ('coat') returning item) insert into outbox select item from o";

    PostgresContract(String options) {
        super(Server.POSTGRESQL, options);
    }

    @Test
    void failoverIsLikeAStandby() throws SQLException {
        Client old = linked();
        Client real = connect(Server.standby());
        // From its fifth run on, the driver sends only the name of a statement.
        for (int count = 0; count < 6; count++) {
            assertThat(old.run("select pg_is_in_recovery()")).containsExactly("f");
        }
        db.faults().failOver();

        assertThat(answersOf(old)).isEqualTo(answersOf(real)).contains("PSQLException 25006 0");
        assertThat(connect(db.jdbcUrl() + "&targetServerType=primary").outcomes(ORDER))
                .containsExactly("ok");
        assertThat(orders()).containsExactly("coat");
    }

    private static List<String> answersOf(Client client) throws SQLException {
        Stream<String> roles = Stream.of(
                        "select pg_is_in_recovery()",
                        "select not pg_catalog.pg_is_in_recovery() as takes_writes",
                        "select r as role from pg_is_in_recovery() r",
                        "select 'pg_is_in_recovery()' as words",
                        "show transaction_read_only",
                        "show default_transaction_read_only",
                        "show in_hot_standby",
                        "select current_setting('transaction_read_only'), current_setting('in_hot_standby')",
                        "select setting from pg_settings where name = 'transaction_read_only'")
                .map(client::table);
        Stream<String> work = Stream.of(
                        ORDER,
                        "begin",
                        "select item from orders",
                        "select item from orders for update",
                        ORDER,
                        "COMMIT",
                        "create table more (id int)",
                        "do $$begin " + ORDER + "; end$$",
                        "begin; commit; " + ORDER,
                        "deallocate all")
                .flatMap(sql -> client.outcomes(sql).stream());
        PGConnection driver = client.connection.unwrap(PGConnection.class);
        return Stream.of(roles, work, Stream.of("in_hot_standby").map(driver::getParameterStatus))
                .flatMap(answers -> answers)
                .toList();
    }

    @Test
    void retryFromASavepointMeetsTheSameConcurrentUpdate() {
        String[] work = {SELL_FIRST, "rollback to s", SELL_FIRST, "rollback to s", ORDER, "commit", SELL_FIRST, "commit"
        };
        Client victim = withSavepoint(connect(url), Connection.TRANSACTION_REPEATABLE_READ);
        admin.run(SELL_FIRST);
        List<String> real = withOrders(victim.outcomes(work));

        Fault fault = db.faults().statement("UPDATE").once().serializationFailure();

        assertThat(withOrders(withSavepoint(linked(), Connection.TRANSACTION_REPEATABLE_READ)
                        .outcomes(work)))
                .isEqualTo(real)
                .containsSequence("ok", "PSQLException 40001 0");
        assertThat(fault.timesFired()).isOne();
    }

    @Test
    void retryFromASavepointMeetsTheSameDependencies() {
        String[] work = {ORDER, "rollback to s", ORDER, "rollback", ORDER, "commit"};
        Client victim = withSavepoint(connect(url), Connection.TRANSACTION_SERIALIZABLE);
        withSavepoint(connect(url), Connection.TRANSACTION_SERIALIZABLE).outcomes(ORDER, "commit");
        admin.run("delete from orders");
        List<String> real = withOrders(victim.outcomes(work));

        Fault fault = db.faults().statement("INSERT").once().serializationFailure();

        assertThat(withOrders(withSavepoint(linked(), Connection.TRANSACTION_SERIALIZABLE)
                        .outcomes(work)))
                .isEqualTo(real)
                .containsSequence("ok", "PSQLException 40001 0");
        assertThat(fault.timesFired()).isOne();
    }

    private static Client withSavepoint(Client client, int isolation) {
        client.begin(isolation);
        client.run("select count(*) from orders");
        client.run("savepoint s");
        return client;
    }

    /** The table {@code inbox} passes its rows on, and so reports no row. */
    private void createHiddenWrites() {
        admin.run(
                "create function place(text) returns int language sql as 'insert into orders values ($1) returning 1'");
        admin.run("create table inbox (item text)");
        admin.run("create function pass() returns trigger language plpgsql"
                + " as $$begin insert into orders values (new.item); return null; end$$");
        admin.run("create trigger pass before insert on inbox for each row execute function pass()");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            do $$begin insert into orders values ('coat'); end$$                      | DO block
            insert into inbox values ('coat')                                         | INSERT into inbox
            with o as (insert into orders values ('coat')) select 1 where false       | INSERT into orders
            """)
    void hiddenWriteIsAMomentAndKeepsItsCommit(String sql, String name) {
        createHiddenWrites();
        assertAnswersGetLost(client -> client.outcomes(sql).get(0), name);
    }

    @Test
    void callOfJdbcIsAMomentAndKeepsItsCommit() {
        createHiddenWrites();
        assertAnswersGetLost(client -> client.outcomeOfCall("{call place(?)}", "coat"), "SELECT place()");
    }

    @Test
    void serverSaysWhichTransactionHasWritten() {
        createHiddenWrites();
        admin.run("create function idle() returns int language sql as 'select 1'");
        Client shop = linked();
        shop.begin();

        for (String sql : List.of("select idle()", "do $$begin end$$", "select place('coat') from stock")) {
            assertThat(shop.outcomes(sql, "commit")).containsOnly("ok");
        }

        assertThat(history())
                .filteredOn(each -> each.startsWith("commit"))
                .containsExactly("commit after SELECT from stock result=committed OK");
    }

    @Test
    void secondWriteOfAWithIsAMomentAndKeepsItsCommit() {
        List<Fault> faults = List.of(
                db.faults().statement("INSERT into outbox").once().deadlock(),
                db.faults().commit().after("INSERT into outbox").once().loseAnswer());
        Client shop = linked();
        shop.begin();
        shop.outcomes(WITH_OUTBOX, "rollback", WITH_OUTBOX, "commit");
        Fault atMoment = world.faults().at("INSERT into outbox").onCall(1).inject("lose-answer");

        assertThat(linked().outcomes(WITH_OUTBOX)).singleElement().asString().contains(" 08");
        assertThat(faults).allMatch(fault -> fault.timesFired() == 1);
        assertThat(atMoment.timesFired()).isOne();
        assertThat(history()).contains("commit after INSERT into orders result=committed INFO");
    }

    @Test
    void questionForWritesTakesNoSnapshot() {
        Client shop = linked();
        shop.begin(Connection.TRANSACTION_REPEATABLE_READ);
        shop.run("lock table outbox");
        admin.run(ORDER);

        assertThat(shop.run("select item from orders")).containsExactly("coat");
    }
}
