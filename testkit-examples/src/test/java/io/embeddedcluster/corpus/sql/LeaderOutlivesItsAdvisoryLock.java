package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.query;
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
import java.sql.SQLException;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * A leader remembers its advisory lock, although the lock has ended with an earlier connection. Two leaders then work.
 * The twin takes the lock in each transaction.
 *
 * @see <a href="https://github.com/JasperFx/wolverine/issues/2602">JasperFx/wolverine#2602</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class LeaderOutlivesItsAdvisoryLock extends Entry {

    private static final String STORE = "insert into orders values (?) on conflict do nothing";
    private static final String DUE =
            "select id from orders where id not in (select order_id from shipments) order by id limit 2";

    @ExploreTest
    void eachOrderIsShippedOnce(World world, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.postgres(
                world, "db", "create table orders (id text primary key)", "create table shipments (order_id text)");
        world.application("clerk", 1, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            return Workers.ofOrders(
                    instance.properties(), order -> session.transaction(sql -> update(sql, STORE, order)), session);
        });
        world.application("shipper", 2, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            Shipper shipper = new Shipper();
            return Workers.periodic(() -> session.transaction(shipper::shipDueOrders), session);
        });

        Topics.place(shop, ORDERS);

        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }

    private final class Shipper {
        private boolean isLeader;

        int shipDueOrders(Connection sql) throws SQLException, InterruptedException {
            isLeader = isWrong
                    ? isLeader || query(sql, "select pg_try_advisory_lock(1)").contains("t")
                    : query(sql, "select pg_try_advisory_xact_lock(1)").contains("t");
            List<String> due = isLeader ? query(sql, DUE) : List.of();
            for (String order : due) {
                work(100);
                update(sql, "insert into shipments values (?)", order);
            }
            return due.size();
        }
    }
}
