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
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * A relay reads its outbox only at its start, and then relies on NOTIFY. It misses rows while it connects again.
 * The twin takes a notification only as a reason to read the outbox sooner.
 *
 * @see <a href="https://github.com/commanded/eventstore/issues/309">commanded/eventstore#309</a>
 */
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "events")})
class ListenerMissesNotifications extends Entry {

    private static final String STORE = "insert into outbox values (?) on conflict do nothing";

    @ExploreTest
    void eachOrderIsPublished(World world, Cluster kafka, KafkaProducer<String, String> shop) throws Exception {
        Sql.postgres(
                world,
                "db",
                "create table outbox (order_id text primary key)",
                "create function announce() returns trigger language plpgsql as"
                        + " $$ begin perform pg_notify('outbox', new.order_id); return new; end $$",
                "create trigger announce after insert on outbox for each row execute function announce()");
        world.application("clerk", 1, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            return Workers.ofOrders(
                    instance.properties(), order -> session.transaction(sql -> update(sql, STORE, order)), session);
        });
        world.application("relay", 1, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            KafkaProducer<String, String> producer = Clients.producer(instance.properties());
            Relay relay = new Relay();
            return Workers.periodic(() -> relay.run(session, producer), session, producer);
        });

        Topics.place(shop, ORDERS, Duration.ofMillis(150));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(Topics.events(kafka)).containsAll(ORDERS));
    }

    private final class Relay {
        private final Set<String> pending = new LinkedHashSet<>();
        private boolean isListening;
        private boolean hasCaughtUp;

        void run(Session session, KafkaProducer<String, String> producer) throws Exception {
            try {
                collect(session);
                for (String order : List.copyOf(pending)) {
                    producer.send(new ProducerRecord<>("events", order)).get();
                    session.transaction(sql -> update(sql, "delete from outbox where order_id = ?", order));
                    pending.remove(order);
                }
            } catch (SQLException failed) {
                session.close();
                isListening = false;
                throw failed;
            }
        }

        private void collect(Session session) throws SQLException, InterruptedException {
            if (!isListening) {
                session.transaction(sql -> update(sql, "listen outbox"));
                isListening = true;
            }
            PGNotification[] notifications =
                    session.connection().unwrap(PGConnection.class).getNotifications(100);
            if (isWrong && hasCaughtUp) {
                Stream.of(notifications).map(PGNotification::getParameter).forEach(pending::add);
            } else {
                pending.addAll(session.transaction(sql -> query(sql, "select order_id from outbox")));
                hasCaughtUp = true;
            }
        }
    }
}
