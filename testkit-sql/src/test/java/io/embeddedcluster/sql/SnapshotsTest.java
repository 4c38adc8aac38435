package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.setup.Snapshots;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A restore concerns a whole server, so no other test may run. */
@Timeout(180)
@Tag("sql-servers")
@Isolated
class SnapshotsTest {
    private static final String TEXT = "it's \"größe\", {a\\b}; ?";

    @Test
    void postgresGetsItsRowsCountersAndObjectsBack() {
        restore(
                Server.POSTGRESQL,
                "",
                List.of(
                        "create table orders (id int generated always as identity primary key, item text, data json, bytes bytea, weight real, twice real generated always as (weight * 2) stored)",
                        "create function audit() returns trigger language plpgsql as 'begin insert into audit values (1); return new; end'",
                        "create trigger audit after insert on orders for each row execute function audit()"),
                List.of(
                        "create extension citext",
                        "create type mood as enum ('calm')",
                        "create type pair as (one int)",
                        "create schema later",
                        "create sequence later",
                        "alter table orders add mood mood",
                        "create index by_item on orders (item)",
                        "alter table orders add constraint light check (weight < 9)",
                        "create table parts (id int primary key) partition by hash (id)",
                        "create table part partition of parts for values with (modulus 1, remainder 0)",
                        "create function later(mood) returns int language sql as 'select 1'"));
    }

    @Test
    void failedSaveFailsOnlyTheRestore() {
        try (Snapshots snapshots =
                new Snapshots(new Login(new DatabaseUrl(Server.POSTGRESQL.newDatabase()), Server.USER, "wrong"))) {
            assertThatThrownBy(snapshots.save()::run)
                    .hasMessageContaining("cannot be saved: ")
                    .hasMessageContaining("password");
        }
    }

    @Test
    void mariaDbGetsItsRowsCountersAndObjectsBack() {
        restoreMySql(Server.MARIADB);
    }

    @Test
    @Tag("comparison")
    void mySqlGetsItsRowsCountersAndObjectsBack() {
        restoreMySql(Server.MYSQL);
    }

    private static void restoreMySql(Server server) {
        restore(
                server,
                "&allowPublicKeyRetrieval=true",
                List.of(
                        "create table orders (id int auto_increment primary key, item text character set latin1, data json, bytes blob, weight float, twice double as (weight * 2), flag bit default 1, placed timestamp(6) default now(6))",
                        "create trigger audit after insert on orders for each row insert into audit values (1)"),
                List.of(
                        "create procedure later() select 1",
                        "create user later",
                        "create event later on schedule every 1 day do select 1",
                        "alter table orders add mood text, add index by_weight (weight)",
                        "drop table items"));
    }

    @Test
    void mariaDbGetsItsSequencesAndDroppedObjectsBack() {
        String url = Server.MARIADB.newDatabase();
        try (Client client = new Client(url);
                Snapshots snapshots = new Snapshots(new Login(new DatabaseUrl(url), Server.USER, Server.PASSWORD))) {
            client.run("create sequence numbers");
            client.run("create table orders (id int default nextval(numbers))");
            client.run("insert into orders values ()");
            client.run("create function twice(id int) returns int return 2 * id");
            client.run("create view z_orders as select twice(id) id from orders");
            client.run("create view a_orders as select id from z_orders");
            for (int run = 0; run < 2; run++) {
                Runnable restore = snapshots.save();
                client.run("insert into orders values ()");
                assertThat(client.run("select id from a_orders order by 1")).containsExactly("2", "4");
                client.run("create sequence later; drop view a_orders, z_orders; drop function twice");
                new Client(url).run("xa start 'run'; insert into orders values (); xa end 'run'; xa prepare 'run'");

                restore.run();
                assertThat(Bridge.data().takeUnrestored()).isEmpty();
            }
        }
    }

    @Test
    void mariaDbNamesWhatStays() {
        String url = Server.MARIADB.newDatabase();
        try (Client client = new Client(url);
                Snapshots snapshots = new Snapshots(new Login(new DatabaseUrl(url), Server.USER, Server.PASSWORD))) {
            client.run("create table prices (amount int) with system versioning; create user clerk");
            Runnable restore = snapshots.save();
            client.run(
                    "insert into prices values (1); grant select on prices to clerk; set global net_retry_count = 11");

            restore.run();
            assertThat(client.run("select * from prices")).isEmpty();
            assertThat(String.join("; ", Bridge.data().takeUnrestored()))
                    .matches("setting net_retry_count; the content of `shop\\d+`.`prices`; user 'clerk'@'%'");
        }
    }

    @Test
    void mariaDbKeepsALargeRowInTheServer() {
        String url = Server.MARIADB.newDatabase();
        try (Client client = new Client(url);
                Snapshots snapshots = new Snapshots(new Login(new DatabaseUrl(url), Server.USER, Server.PASSWORD))) {
            client.run("create table files (content longblob); insert into files values (repeat('x', 40000000))");
            Runnable restore = snapshots.save();
            client.run("delete from files");

            restore.run();
            assertThat(client.run("select length(content) from files")).containsExactly("40000000");
            client.run("drop table files");
        }
    }

    private static void restore(Server server, String options, List<String> schema, List<String> ofRun) {
        String url = server.newDatabase() + options;
        Login admin = new Login(new DatabaseUrl(url), Server.USER, Server.PASSWORD);
        try (Client client = new Client(url);
                Snapshots snapshots = new Snapshots(admin)) {
            client.run("create table audit (mark int)");
            schema.forEach(client::run);
            client.run("create table items (id int, foreign key (id) references orders (id))");
            client.run(
                    "insert into orders (item, data, bytes, weight) values (?, 'null', ?, 1.2345678), (null, null, null, null)",
                    TEXT,
                    new byte[] {0, -1, '\''});
            List<String> before = rows(client);
            Runnable restore = snapshots.save();

            for (int run = 0; run < 2; run++) {
                client.run("insert into orders (item) values ('hat')");
                client.run("insert into items values (3)");
                client.run("delete from orders where id = 1");
                client.run("create table outbox (id serial primary key)");
                client.run("create view unsent as select * from outbox");
                client.run("create database of_run");
                ofRun.forEach(client::run);
                Client leftOver = new Client(url);
                if (server != Server.POSTGRESQL) {
                    // The server shows this list again if the next reader comes within 100 ms.
                    client.run("select * from information_schema.innodb_trx");
                }
                leftOver.run("begin");
                leftOver.run("update orders set item = 'locked'");

                restore.run();
                assertThat(rows(client)).isEqualTo(before).contains(TEXT);
                assertThat(Bridge.data().takeUnrestored()).isEmpty();
                assertThatThrownBy(() -> leftOver.run("commit")).isInstanceOf(Client.Failure.class);
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> rows(Client client) throws SQLException {
        List<String> cells = new ArrayList<>();
        for (String table : List.of("orders", "items", "audit")) {
            try (Statement query = client.connection.createStatement();
                    ResultSet rows = query.executeQuery("select * from " + table + " order by 1")) {
                while (rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        cells.add(
                                rows.getMetaData().getColumnName(column).equals("bytes")
                                        ? Arrays.toString(rows.getBytes(column))
                                        : rows.getString(column));
                    }
                }
            }
        }
        return cells;
    }
}
