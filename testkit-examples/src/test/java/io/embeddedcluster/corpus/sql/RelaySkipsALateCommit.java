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
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A relay reads only the rows above its highest published id, but a row with a lower id can commit later.
 *
 * @see <a href="https://github.com/kamu-data/kamu-cli/issues/1398">kamu-data/kamu-cli#1398</a>
 */
@EmbeddedCluster(topics = {@Topic(name = "orders", partitions = 2), @Topic(name = "events")})
class RelaySkipsALateCommit extends Entry {

    private static final String STORE = "insert into outbox (order_id) values (?) on conflict do nothing";

    @ExploreTest
    void eachOrderIsPublished(World world, Cluster kafka, KafkaProducer<String, String> shop) throws Exception {
        Sql.postgres(
                world, "db", "create table outbox (id serial, order_id text primary key, sent bool default false)");
        world.application("clerk", 2, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            return Workers.ofOrders(
                    instance.properties(), order -> session.transaction(sql -> update(sql, STORE, order)), session);
        });
        world.application("relay", 1, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            KafkaProducer<String, String> producer = Clients.producer(instance.properties());
            return Workers.periodic(() -> relay(session, producer), session, producer);
        });
        kafka.await().group("shipping").hasMembers(2);

        Topics.place(shop, ORDERS, Duration.ofMillis(150));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(Topics.events(kafka)).containsAll(ORDERS));
    }

    private void relay(Session session, KafkaProducer<String, String> producer) throws Exception {
        String condition = isWrong ? "id > (select coalesce(max(id), 0) from outbox where sent)" : "not sent";
        String select = "select order_id from outbox where " + condition + " order by id";
        for (String order : session.transaction(sql -> query(sql, select))) {
            producer.send(new ProducerRecord<>("events", order)).get();
            session.transaction(sql -> update(sql, "update outbox set sent = true where order_id = ?", order));
        }
    }
}
