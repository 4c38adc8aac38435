package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;

import io.embeddedcluster.Cluster;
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
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * A wrapper still counts its transaction as open after a serialization failure at COMMIT, and refuses all further work.
 * The report is about a Rust library.
 *
 * @see <a href="https://github.com/diesel-rs/diesel/pull/2371">diesel-rs/diesel#2371</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 2))
class FailedCommitBreaksTheConnection extends Entry {

    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String SHIP = "insert into shipments values (?) on conflict do nothing";

    @ExploreTest
    void eachOrderIsShipped(World world, Cluster kafka, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.postgres(world, "db", "create table shipments (order_id varchar(20) primary key)");
        world.application("shipper", 2, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            Transactions transactions = new Transactions(session);
            return Workers.ofOrders(
                    instance.properties(), order -> transactions.run(sql -> update(sql, SHIP, order)), session);
        });
        kafka.await().group("shipping").hasMembers(2);

        Topics.place(shop, ORDERS);

        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }

    /** Runs serializable transactions, which must not be nested. */
    private final class Transactions {
        private final Session session;
        private boolean isOpen;

        Transactions(Session session) {
            this.session = session;
        }

        void run(Session.Work<?> work) throws SQLException, InterruptedException {
            if (isOpen) {
                throw new SQLException("transactions must not be nested");
            }
            isOpen = true;
            try {
                session.connection().setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                work.run(session.connection());
            } catch (SQLException failed) {
                discard();
                throw failed;
            }
            commit();
        }

        private void commit() throws SQLException {
            try {
                session.connection().commit();
                isOpen = false;
            } catch (SQLException failed) {
                if (!SERIALIZATION_FAILURE.equals(failed.getSQLState())) {
                    discard();
                } else if (!isWrong) {
                    isOpen = false;
                }
                throw failed;
            }
        }

        private void discard() {
            session.close();
            isOpen = false;
        }
    }
}
