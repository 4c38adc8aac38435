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
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A relay claims a row of its outbox without a time limit, so no relay takes over the row of a dead relay.
 * In the report, the outbox has mails, and the correction marks them as failed.
 *
 * @see <a href="https://github.com/hexclave/hexclave/pull/1356">hexclave/hexclave#1356</a>
 */
@EmbeddedCluster(topics = @Topic(name = "events"))
class ClaimHasNoLease extends Entry {

    private static final long LEASE_MILLIS = 5_000;
    private static final String CLAIM = "update outbox set claimed_until = ? where order_id ="
            + " (select order_id from outbox where claimed_until < ? limit 1 for update skip locked)"
            + " returning order_id";

    @ExploreTest
    void eachRowIsPublished(World world, Cluster kafka) {
        Sql.postgres(
                world,
                "db",
                "create table outbox (order_id text primary key, claimed_until bigint)",
                "insert into outbox select 'order-' || n, 0 from generate_series(1, 10) n");

        world.application("relay", 2, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            KafkaProducer<String, String> producer = Clients.producer(instance.properties());
            return Workers.periodic(() -> relay(session, producer), session, producer);
        });

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(Topics.events(kafka)).containsAll(ORDERS));
    }

    private void relay(Session session, KafkaProducer<String, String> producer) throws Exception {
        long nowMillis = System.currentTimeMillis();
        long endMillis = isWrong ? Long.MAX_VALUE : nowMillis + LEASE_MILLIS;
        for (String order : session.transaction(sql -> query(sql, CLAIM, endMillis, nowMillis))) {
            try {
                producer.send(new ProducerRecord<>("events", order)).get();
                session.transaction(sql -> update(sql, "delete from outbox where order_id = ?", order));
            } catch (ExecutionException notSent) {
                session.transaction(
                        sql -> update(sql, "update outbox set claimed_until = 0 where order_id = ?", order));
            }
        }
    }
}
