package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.server.PostgresServer;
import io.embeddedcluster.sql.internal.setup.Snapshots;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test has its own server. The names of what has stayed are static, so no other test may run. */
@Timeout(180)
@Tag("sql-servers")
@Isolated
class PostgresSnapshotsTest {
    private final PostgresServer server = PostgresServer.start(
            new PostgresServer.Setup(Server.USER, Server.PASSWORD, List.of()),
            List.of("wal_level = logical", "max_prepared_transactions = 2"));
    private final Snapshots snapshots =
            new Snapshots(new Login(new DatabaseUrl(url("My-Shop")), Server.USER, Server.PASSWORD));

    /** When a connection opens that must outlast the restore. */
    enum Pool {
        NEVER,
        BEFORE_THE_RUN,
        DURING_THE_RUN
    }

    @BeforeEach
    void createDatabase() {
        runIn("postgres", "create database \"My-Shop\"");
    }

    @AfterEach
    void stop() {
        snapshots.close();
        server.close();
    }

    private String url(String database) {
        return "jdbc:postgresql://" + server.address() + "/" + database;
    }

    private List<String> runIn(String database, String... statements) {
        try (Client client = new Client(url(database))) {
            return Stream.of(statements)
                    .flatMap(sql -> client.run(sql).stream())
                    .toList();
        }
    }

    private List<String> run(String... statements) {
        return runIn("My-Shop", statements);
    }

    /** {@return the names of what has stayed} */
    private List<String> undo(Pool pool, Runnable run) {
        return undo(snapshots::save, pool, run);
    }

    private List<String> undo(Supplier<Runnable> save, Pool pool, Runnable run) {
        Client early = pool == Pool.BEFORE_THE_RUN ? new Client(url("My-Shop")) : null;
        Runnable restore = save.get();
        try (Client kept = pool == Pool.DURING_THE_RUN ? new Client(url("My-Shop")) : early) {
            run.run();
            restore.run();
            if (kept != null) {
                assertThat(kept.run("select 1")).containsExactly("1");
            }
        }
        assertThat(run("select datname from pg_database where oid >= 16384")).containsExactly("My-Shop");
        return Bridge.data().takeUnrestored();
    }

    @ParameterizedTest
    @EnumSource
    void runningApplicationGetsNoBlockOfIdsTwice(Pool pool) {
        run("create sequence single", "create sequence \"Blocks\" increment by 50");
        String[] next = {"select nextval('single')", "select nextval('\"Blocks\"')"};

        assertThat(undo(snapshots::saveAgain, pool, () -> assertThat(run(next)).containsExactly("1", "1")))
                .isEmpty();

        assertThat(run(next)).containsExactly("1", "51");
    }

    @ParameterizedTest
    @EnumSource
    void viewsLargeObjectsAndIndexesOfExtensionsComeBack(Pool pool) {
        run(
                "create extension unaccent",
                "create function plain(text) returns text immutable language sql as 'select public.unaccent($1)'",
                "create table customers as select 'Jörg' as name",
                "create index on customers (plain(name))",
                // From release 17 on, only an existing index can have a function that relies on the search path.
                "create or replace function plain(text) returns text immutable language sql as 'select unaccent($1)'",
                "create table copies as select name from customers",
                "create materialized view names as select name from copies",
                "create materialized view later as select name from names with no data",
                "select lo_from_bytea(1, 'kept'), lo_from_bytea(2, 'deleted')");

        for (int count = 0; count < 2; count++) {
            assertThat(undo(
                            pool,
                            () -> run(
                                    "update customers set name = 'Ann'",
                                    "update copies set name = 'Ann'",
                                    "refresh materialized view names",
                                    "refresh materialized view later",
                                    "select lo_put(1, 0, 'lost'), lo_unlink(2), lo_from_bytea(3, 'new')")))
                    .isEmpty();
            assertThat(run(
                            "select name from customers where plain(name) = 'Jorg'",
                            "select name from names",
                            "select ispopulated from pg_matviews where matviewname = 'later'",
                            "select encode(lo_get(oid), 'escape') from pg_largeobject_metadata order by oid"))
                    .containsExactly("Jörg", "Jörg", "f", "kept", "deleted");
        }
    }

    @ParameterizedTest
    @EnumSource
    void rowOfHundredMegabytesComesBack(Pool pool) {
        run("create table files as select repeat('x', 100000000) as content");

        assertThat(undo(pool, () -> run("delete from files"))).isEmpty();
        assertThat(run("select octet_length(content) from files")).containsExactly("100000000");
    }

    @ParameterizedTest
    @EnumSource
    void newObjectsOfTheServerVanish(Pool pool) {
        assertThat(undo(pool, () -> {
                    runIn("postgres", "create table notes (id int)");
                    run(
                            "select pg_create_logical_replication_slot('outbox', 'pgoutput')",
                            "select pg_create_physical_replication_slot('standby')",
                            "create role clerk",
                            "create table orders (id int)",
                            "alter table orders owner to clerk",
                            "create database later owner clerk",
                            "begin; insert into orders values (1); prepare transaction 'half'");
                }))
                .isEmpty();
        assertThat(runIn(
                        "postgres",
                        "select slot_name from pg_replication_slots",
                        "select gid from pg_prepared_xacts",
                        "select rolname from pg_roles where rolname = 'clerk'",
                        "select tablename from pg_tables where schemaname = 'public'"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void olderSlotShowsNoChangesOfTheLastRunAndIsNamed(Pool pool) {
        run("create table orders (id int)", "select pg_create_logical_replication_slot('outbox', 'test_decoding')");

        assertThat(undo(pool, () -> run("insert into orders values (1)")))
                .containsExactly("the position of replication slot outbox");
        assertThat(run("select data from pg_logical_slot_peek_changes('outbox', null, null) where data like 'table%'"))
                .isEmpty();
    }

    @Test
    void copyBringsAlteredObjectsAndTheAttributesOfTheDatabaseBack() {
        run(
                "create table orders as select 1 as id",
                "create role clerk",
                "create role guest",
                "alter database \"My-Shop\" owner to clerk",
                "revoke all on database \"My-Shop\" from public",
                "grant connect on database \"My-Shop\" to guest",
                "alter database \"My-Shop\" set search_path = public, \"Other Schema\"",
                "alter role guest in database \"My-Shop\" set work_mem = '7MB'");

        assertThat(undo(Pool.NEVER, () -> run("drop table orders", "alter database \"My-Shop\" reset all")))
                .isEmpty();
        assertThat(run(
                        "select id from orders",
                        "show search_path",
                        "select concat(datdba::regrole, datacl) from pg_database where datname = current_database()"))
                .containsExactly("1", "public, \"Other Schema\"", "clerk{clerk=CTc/clerk,guest=c/clerk}");
    }

    @Test
    void restoreInPlaceNamesWhatStays() {
        run(
                "create type mood as enum ('calm')",
                "create table orders (id int)",
                "create materialized view stale as select id from orders",
                "insert into orders values (1)",
                "create view unsent as select 1");

        assertThat(undo(
                        Pool.BEFORE_THE_RUN,
                        () -> run(
                                "alter type mood add value 'angry'",
                                "refresh materialized view stale",
                                "alter table orders alter id set not null",
                                "drop view unsent",
                                "alter role " + Server.USER + " connection limit 50",
                                "alter system set work_mem = '7MB'")))
                .contains(
                        "type public.mood in database My-Shop",
                        "the content of public.stale in database My-Shop",
                        "table public.orders in database My-Shop",
                        "view public.unsent in database My-Shop",
                        "role " + Server.USER,
                        "setting work_mem");
    }
}
