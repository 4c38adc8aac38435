package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.SQLException;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A listener charges an order in one transaction, and ships it in another one. After an error, it sends the order to a dead-letter topic. The twin has
 * this topic too, but only one transaction.
 *
 * @see <a href="https://github.com/getsentry/snuba/pull/2457">getsentry/snuba#2457</a>
 *     The report differs: a review asks what becomes of a dead letter that only some stores have got, and shows no harm.
 */
@EmbeddedCluster(topics = {@Topic(name = "orders", partitions = 1), @Topic(name = "orders-dlt", partitions = 1)})
class DeadLetterHidesACharge extends Entry {

    private static final String CHARGE = "insert into payments values (?) on conflict do nothing";
    private static final String SHIP = "insert into shipments values (?) on conflict do nothing";

    @ExploreTest
    void eachOrderIsChargedAndShipped(World world, KafkaProducer<String, String> shop) {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table payments (item text primary key)",
                "create table shipments (item text primary key)");
        world.application("shipper", 1, instance -> listen(instance.properties()));

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

        Rows shipments = db.rows("select item from shipments");
        world.await().until("all orders are shipped", () -> shipments.values().containsAll(ORDERS));
        assertThat(db.rows("select item from payments").values()).hasSameElementsAs(ORDERS);
    }

    private AutoCloseable listen(Properties addresses) {
        Session session = Session.ofPostgres(addresses);
        KafkaProducer<String, String> deadLetters = Clients.producer(addresses);
        return Workers.of(
                Clients.ofOrders(addresses),
                order -> {
                    try {
                        handle(session, order);
                    } catch (SQLException failed) {
                        deadLetters
                                .send(new ProducerRecord<>("orders-dlt", order))
                                .get();
                    }
                },
                session,
                deadLetters);
    }

    private void handle(Session session, String order) throws SQLException, InterruptedException {
        if (isWrong) {
            session.transaction(sql -> update(sql, CHARGE, order));
            session.transaction(sql -> update(sql, SHIP, order));
        } else {
            session.transaction(sql -> {
                update(sql, CHARGE, order);
                return update(sql, SHIP, order);
            });
        }
    }
}
