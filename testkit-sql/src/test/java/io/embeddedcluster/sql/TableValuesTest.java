package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.internal.engine.Database;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows that an exploration compares. */
@Timeout(180)
@EmbeddedCluster(brokers = 1)
class TableValuesTest {

    private static Optional<Map<Place, List<String>>> values(World world) {
        return ClusterParts.of(JoinedWorld.of(world).links().get(0)).data().values();
    }

    private static SqlLink h2(World world, String settings) {
        return Sql.link(world, "db", "jdbc:h2:mem:" + UUID.randomUUID() + settings, Server.USER, Server.PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE", ";DATABASE_TO_UPPER=FALSE"})
    void h2ShowsItsCommittedRows(String settings, World world) {
        assertCommittedRows(
                world,
                h2(world, settings),
                "id int generated always as identity, code uuid default random_uuid(), bytes varbinary(9)");
    }

    @Test
    void columnWithASecretIsComparedButNotShown(World world) {
        h2(world, ";INIT=create table if not exists users as select 'anna' author, 'hunter2' api_token, 7 visits");
        String row = values(world)
                .orElseThrow()
                .getOrDefault(new Place(Place.Kind.TABLE, "users"), List.of())
                .get(0);

        assertThat(row).contains("hunter2");
        assertThat(RecordText.quoted(row)).isEqualTo("\"anna, secret='[hidden]', 7\"");
    }

    @Test
    void scriptOfAUrlDoesNotRunAgain(World world) {
        h2(world, ";INIT=create table if not exists logins (n int)\\;insert into logins values (1);LOCK_TIMEOUT=9");
        assertThat(values(world)).contains(Map.of(new Place(Place.Kind.TABLE, "logins"), List.of("1")));
    }

    @Test
    @Tag("sql-servers")
    void postgresShowsItsCommittedRows(World world) {
        SqlLink db = Sql.postgres(world, "db");
        assertCommittedRows(
                world,
                db,
                "id serial, n int generated always as identity, code uuid default gen_random_uuid(), bytes bytea");
        assertUnreadable(world, db, "lock table orders");
    }

    @Test
    @Tag("sql-servers")
    void foreignDatabaseIsNotRead(World world) {
        String url = Server.POSTGRESQL.newDatabase();
        try (Client client = new Client(
                Sql.link(world, "db", url, Server.USER, Server.PASSWORD).jdbcUrl())) {
            client.run("create table orders as select 1 as id");
            assertThat(values(world)).contains(Map.of());
        }
    }

    @Test
    @Tag("sql-servers")
    void mariaDbShowsItsCommittedRows(World world) {
        assertRowsOfMySql(world, Server.MARIADB);
    }

    @Test
    @Tag("sql-servers")
    @Tag("comparison")
    void mySqlShowsItsCommittedRows(World world) {
        assertRowsOfMySql(world, Server.MYSQL);
    }

    private static void assertRowsOfMySql(World world, Server server) {
        Login login = new Login(new DatabaseUrl(server.newDatabase()), Server.USER, Server.PASSWORD);
        Database asOfContainer = new Database(login, true, () -> {});
        JoinedWorld.of(world).addLink("db", seed -> new SqlEngine("db", asOfContainer, false, seed).newHandle());
        assertCommittedRows(
                world,
                Sql.linkOf(world),
                "id int auto_increment primary key, code char(36) default (uuid()), bytes blob");
        assertUnreadable(world, Sql.linkOf(world), "lock tables orders write");
    }

    private static void assertCommittedRows(World world, SqlLink db, String columns) {
        try (Client client = new Client(db.jdbcUrl())) {
            client.run(
                    "create table orders (item varchar(9), made timestamp default current_timestamp, " + columns + ")");
            client.run("create table visits (made date)");
            client.run("create table outbox (item varchar(9))");
            client.run("create table flyway_schema_history (execution_time int)");
            client.run("create view items as select item from orders");
            client.run(
                    "insert into orders (item, bytes) values (?, ?), ('hat', null), ('hat', null)",
                    "coat",
                    new byte[] {-1});
            client.run("insert into visits values (current_date)");
            client.begin();
            client.run("update orders set item = 'open'");
            world.history().start();

            assertThat(values(world))
                    .contains(Map.of(
                            new Place(Place.Kind.TABLE, "orders"), List.of("coat, 0xff", "hat, null", "hat, null"),
                            new Place(Place.Kind.TABLE, "visits"), List.of(""),
                            new Place(Place.Kind.TABLE, "outbox"), List.of()));
            assertThat(world.history().operations())
                    .noneMatch(each -> each.function().equals("select"));
        }
    }

    private static void assertUnreadable(World world, SqlLink db, String lock) {
        try (Client client = new Client(db.jdbcUrl())) {
            client.begin();
            client.run(lock);
            assertThat(values(world)).isEmpty();
        }
    }
}
