package io.embeddedcluster.sql;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.World;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** Gives each test a new database with a link. */
@Timeout(180)
@EmbeddedCluster(brokers = 1)
abstract class LinkTestBase {

    static final String ORDER = "insert into orders values ('coat')";
    static final String SELL_FIRST = "update stock set amount = amount - 1 where id = 1";
    static final String SELL_SECOND = "update stock set amount = amount - 1 where id = 2";

    final Server server;
    private final String options;
    private final List<Client> clients = new ArrayList<>();
    World world;
    String url;
    SqlLink db;
    Client admin;

    LinkTestBase(Server server, String options) {
        this.server = server;
        this.options = options;
    }

    @BeforeEach
    final void createTables(World given) {
        world = given;
        url = server.newDatabase() + options;
        admin = connect(url);
        admin.run("create table orders (item varchar(100))");
        admin.run("create table outbox (item varchar(100))");
        admin.run("create table stock (id int primary key, amount int)");
        admin.run("insert into stock values (1, 10), (2, 10)");
        db = Sql.link(world, "db", url, Server.USER, Server.PASSWORD);
        world.history().start();
    }

    final Client connect(String target) {
        Client client = new Client(target);
        clients.add(client);
        return client;
    }

    final Client linked() {
        return connect(db.jdbcUrl());
    }

    final List<String> orders() {
        return db.rows("select item from orders order by item").values();
    }

    final List<String> history() {
        return world.history().operations().stream()
                .filter(each -> each.node().equals("db") && !each.function().equals("login"))
                .map(each -> String.join(
                        " ",
                        each.function(),
                        each.subject(),
                        each.detail(),
                        each.outcome().name()))
                .toList();
    }

    final List<String> factsForCauses() {
        return ClusterParts.of(JoinedWorld.of(world).links().get(0)).data().factsForCauses();
    }

    /** Closes a connection, and returns the facts of its end. */
    final List<String> factsAfterEndOf(Client client) {
        client.close();
        world.await().until("the link has seen the end", () -> !factsForCauses().isEmpty());
        return factsForCauses();
    }

    /** {@return some outcomes, and the orders that remain} The table is empty afterwards. */
    final List<String> withOrders(List<String> outcomes) {
        List<String> all = Stream.concat(outcomes.stream(), orders().stream()).toList();
        admin.run("delete from orders");
        return all;
    }

    /** The driver of MySQL cannot close a connection in order after its session has ended. */
    @AfterEach
    final void closeClients() throws SQLException {
        for (Client client : clients) {
            client.connection.abort(Runnable::run);
        }
    }

    List<String> unreadReasons() {
        return JoinedWorld.of(world).members().stream()
                .flatMap(member -> member.limits().unreadReason().stream())
                .toList();
    }
}
