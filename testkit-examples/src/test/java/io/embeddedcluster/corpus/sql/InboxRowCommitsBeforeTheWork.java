package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;

import com.zaxxer.hikari.HikariDataSource;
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
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * A shipper commits the row of its inbox before the shipment, so it skips the retry of a failed order as a duplicate.
 * In the report, this row stays after an exception of the handler.
 *
 * @see <a href="https://github.com/eventuate-tram/eventuate-tram-core/issues/48">eventuate-tram-core#48</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class InboxRowCommitsBeforeTheWork extends Entry {

    @ExploreTest
    void eachOrderIsShippedOnce(World world, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table inbox (message_id text primary key)",
                "create table shipments (order_id text)");
        world.application("shipper", 1, instance -> {
            HikariDataSource pool = Pools.evicting(instance.properties().getProperty("sql.db.url"));
            pool.setAutoCommit(false);
            return Workers.ofOrders(instance.properties(), order -> ship(pool, order), pool);
        });

        Topics.place(shop, ORDERS);

        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }

    private void ship(DataSource pool, String order) throws SQLException {
        // The pool rolls back an unfinished transaction when the connection returns.
        try (Connection sql = pool.getConnection()) {
            boolean isNew = update(sql, "insert into inbox values (?) on conflict do nothing", order) == 1;
            if (isWrong) {
                sql.commit();
            }
            if (isNew) {
                update(sql, "insert into shipments values (?)", order);
            }
            sql.commit();
        }
    }
}
