package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.query;
import static io.embeddedcluster.corpus.sql.Statements.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A shipper publishes the id of a new row before its COMMIT. After a rollback, the event names no row.
 *
 * @see <a href="https://github.com/kbastani/event-sourcing-microservices-example/issues/28">kbastani#28</a>
 */
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "events")})
class EventIsSentBeforeTheCommit extends Entry {

    @ExploreTest
    void eventsNameTheShipments(World world, Cluster kafka, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.postgres(world, "db", "create table shipments (id serial, order_id text primary key)");
        world.application("shipper", 1, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            KafkaProducer<String, String> producer = Clients.producer(instance.properties());
            return Workers.ofOrders(instance.properties(), order -> ship(session, producer, order), session, producer);
        });

        Topics.place(shop, ORDERS);

        Rows ids = db.rows("select id::text from shipments");
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        ids.count() == ORDERS.size() && Topics.events(kafka).containsAll(ids.values()));
        assertThat(Topics.events(kafka)).hasSameElementsAs(ids.values());
    }

    private void ship(Session session, KafkaProducer<String, String> producer, String order)
            throws SQLException, ExecutionException, InterruptedException {
        try {
            Connection sql = session.connection();
            update(sql, "insert into shipments (order_id) values (?) on conflict do nothing", order);
            String id = query(sql, "select id from shipments where order_id = ?", order)
                    .get(0);
            if (!isWrong) {
                sql.commit();
            }
            producer.send(new ProducerRecord<>("events", id)).get();
            if (isWrong) {
                sql.commit();
            }
        } catch (SQLException | ExecutionException failed) {
            session.close();
            throw failed;
        }
    }
}
