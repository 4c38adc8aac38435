package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The further tests for MySQL and MariaDB. They run alone, because one test makes the whole server read-only. */
@Isolated
abstract class MySqlContract extends LinkContract {

    MySqlContract(Server server, String options) {
        super(server, options);
    }

    @Test
    void localFilesAndSeveralResultsPass(@TempDir Path folder) throws IOException, SQLException {
        Path file = Files.writeString(folder.resolve("orders"), "coat\n".repeat(5_000));
        try (Statement statement = linked().connection.createStatement()) {
            statement.execute("load data local infile '" + file + "' into table orders");
            statement.execute("create procedure report() begin select 1; select id from stock; end");
            statement.execute("call report()");
            statement.execute(ORDER + "; " + ORDER);
        }

        assertThat(history())
                .containsExactly(
                        "copy into orders rows=5000 OK", "call report() rows=3 OK", "insert into orders rows=2 OK");
    }

    @Test
    void causeKnowsThatALockHasEndedWithItsConnection() {
        Client leader = linked();
        leader.run("select get_lock('leader', 0)");

        assertThat(factsAfterEndOf(leader))
                .singleElement()
                .asString()
                .startsWith("a connection that had called get_lock() has ended");
    }

    @Test
    void causeKnowsThatANewConnectionHasNothingToCommit() {
        Client shop = linked();
        shop.begin();
        shop.outcomes(ORDER, "commit", "commit");
        assertThat(factsForCauses()).isEmpty();

        Client next = linked();
        next.begin();
        next.run("commit work"); // MariaDB's driver would leave out commit()

        assertThat(factsForCauses()).singleElement().asString().contains("COMMIT on a new connection to db");
    }

    @Test
    void compressedConnectionPassesAsBytesAndTheLinkKnowsIt() {
        assertThat(withOrders(connect(db.jdbcUrl() + "&useCompression=true").outcomes(ORDER)))
                .containsExactly("ok", "coat");
        assertThat(unreadReasons()).contains("connections with compression pass as bytes");
    }

    /** An administrator could still write. The first login of the new user has no TLS. */
    @Test
    void failoverIsLikeAReadOnlyServer() {
        String user = admin.run("select database()").get(0);
        admin.run("create user " + user + " identified by '" + Server.PASSWORD + "'");
        admin.run("grant all on " + user + ".* to " + user);
        createDrain();
        admin.run("create procedure place() sql security invoker begin start transaction; " + ORDER + "; commit; end");
        admin.run("create procedure report() select item from orders");
        try (Client old = new Client(db.jdbcUrl(), user);
                Client direct = new Client(url, user)) {
            assertThat(old.run("select @@read_only")).containsExactly("0");
            admin.run("set global read_only = 1");
            List<String> real;
            try {
                real = answersOf(direct);
            } finally {
                admin.run("set global read_only = 0");
            }

            db.faults().failOver();

            assertThat(answersOf(old)).isEqualTo(real).anyMatch(each -> each.endsWith("HY000 1290"));
            assertThat(old.run("select @@innodb_read_only")).containsExactly("1");
            assertThat(orders()).isEmpty();
        }
    }

    private static List<String> answersOf(Client client) {
        Stream<String> roles = Stream.of(
                        "select @@read_only",
                        "select 5, @@global.read_only, @@GLOBAL.READ_ONLY limit 1",
                        "select if(@@read_only = 1, 'replica', 'primary') as role",
                        "select '@@read_only' as words",
                        "show variables like 'read_only'",
                        "show global variables where variable_name in ('read_only', 'sql_big_selects', 'general_log')")
                .map(client::table);
        Stream<String> work = Stream.of(
                        "select item from orders",
                        ORDER,
                        "select drain()",
                        "call place()",
                        "truncate orders",
                        "create table more (id int)",
                        "call report()",
                        "begin",
                        "select drain()",
                        ORDER,
                        "rollback",
                        "xa start 'a'",
                        ORDER,
                        "xa end 'a'",
                        "xa rollback 'a'",
                        "set autocommit = 0",
                        "select item from orders",
                        "select drain()",
                        "rollback")
                .flatMap(sql -> client.outcomes(sql).stream());
        return Stream.concat(roles, work).toList();
    }

    @Test
    void callOfJdbcIsAMomentAndKeepsItsCommit() {
        admin.run("create procedure place(item text) insert into orders values (item)");
        assertAnswersGetLost(client -> client.outcomeOfCall("{call place(?)}", "coat"), "CALL place()");
    }

    @Test
    void procedureLeavesNothingWhenTheFaultIsClosed() {
        admin.run("create procedure look(item text) begin start transaction; select item; commit; end");
        Client old = linked();
        try (Fault failover = world.faults().at("INSERT into outbox").onCall(1).inject("read-only")) {
            old.run("insert into outbox values ('a')");
            assertThat(old.run("call look(?)", "coat")).containsExactly("coat");
            assertThat(old.outcomeOfCall("{call look(?)}", "coat")).isEqualTo("ok");
            assertThat(failover.timesFired()).isOne();
        }

        assertThat(withOrders(old.outcomes(ORDER))).containsExactly("ok", "coat");
    }

    @Test
    void doIsAMomentAndKeepsItsCommit() {
        createDrain();
        assertAnswersGetLost(client -> client.outcomes("do drain()").get(0), "DO drain()");
    }

    @Test
    void writeWithoutRowsIsAMomentAndKeepsItsCommit() {
        admin.run("create trigger pass before insert on stock for each row " + ORDER);
        assertAnswersGetLost(
                client -> client.outcomes("insert ignore into stock values (1, 0)")
                        .get(0),
                "INSERT into stock");
    }

    @Test
    void questionsOfTheLinkKeepTheFactsOfTheLastStatement() {
        admin.run("create table tickets (id int auto_increment primary key)");
        Fault fault = db.faults().commit().after("INSERT into orders").loseRequest();
        Client shop = linked();
        shop.run("insert into tickets values (null), (null)");

        assertThat(shop.run("select concat(row_count(), ' ', last_insert_id())"))
                .isEqualTo(List.of("2 1"));
        assertThat(fault.timesFired()).isZero();
    }
}
