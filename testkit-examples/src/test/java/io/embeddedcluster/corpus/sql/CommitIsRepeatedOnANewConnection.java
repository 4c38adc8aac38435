package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * A shipper connects again after a failed COMMIT, and repeats only the COMMIT. The empty transaction succeeds.
 * The report is about PostgreSQL and MySQL, and this entry uses H2.
 *
 * @see <a href="https://github.com/jruby/activerecord-jdbc-adapter/pull/1216">jruby/activerecord-jdbc-adapter#1216</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class CommitIsRepeatedOnANewConnection extends Entry {

    @ExploreTest
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID();
        SqlLink db = Sql.link(world, "db", url, "sa", "");
        try (Connection setup = DriverManager.getConnection(url, "sa", "")) {
            update(setup, "create table shipments (order_id varchar(20) primary key)");
        }
        world.application("shipper", 1, instance -> {
            Session session = Session.ofH2(instance.properties());
            return Workers.ofOrders(instance.properties(), order -> ship(session, order), session);
        });

        Topics.place(shop, ORDERS);

        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }

    private void ship(Session session, String order) throws SQLException {
        try {
            update(session.connection(), "merge into shipments key (order_id) values (?)", order);
            commit(session);
        } catch (SQLException failed) {
            session.close();
            throw failed;
        }
    }

    private void commit(Session session) throws SQLException {
        try {
            session.connection().commit();
        } catch (SQLException failed) {
            if (!isWrong) {
                throw failed;
            }
            session.close();
            session.connection().commit();
        }
    }
}
