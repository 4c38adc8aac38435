package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;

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
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The consumer moves a record to a retry topic after an error, and goes on. So the older status comes last. The twin has the retry topic too, and
 * replaces only an older status.
 *
 * @see <a href="https://github.com/RegioHelden/django-kafka/issues/23">RegioHelden/django-kafka#23</a>
 *     The report differs: it asks for retries that keep the order, and shows no harm.
 */
@EmbeddedCluster(topics = {@Topic(name = "orders", partitions = 1), @Topic(name = "orders-retry", partitions = 1)})
class RetryTopicChangesTheOrder extends Entry {

    private static final List<String> STATES = List.of("placed", "packed", "shipped", "delivered");

    @ExploreTest
    void lastStatusStays(World world, KafkaProducer<String, String> shop) {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table status (parcel varchar(9), state varchar(9), version int)",
                "insert into status values ('parcel-7', 'new', -1)");
        world.application("tracker", 1, instance -> track(instance.properties()));
        STATES.forEach(state -> shop.send(new ProducerRecord<>("orders", "parcel-7", state)));

        Rows status = db.rows("select state from status");
        world.await().until("the parcel is delivered", () -> status.values().equals(List.of("delivered")));
    }

    private AutoCloseable track(Properties addresses) {
        Session session = Session.ofPostgres(addresses);
        KafkaProducer<String, String> retries = Clients.producer(addresses);
        KafkaConsumer<String, String> consumer = Clients.member(addresses);
        consumer.subscribe(List.of("orders", "orders-retry"));
        return Workers.of(
                consumer,
                state -> {
                    try {
                        store(session, state);
                    } catch (SQLException failed) {
                        work(200);
                        retries.send(new ProducerRecord<>("orders-retry", "parcel-7", state))
                                .get();
                    }
                },
                session,
                retries);
    }

    private void store(Session session, String state) throws SQLException, InterruptedException {
        int version = STATES.indexOf(state);
        String statement =
                "update status set state = ?, version = ?" + (isWrong ? " where ? >= 0" : " where version < ?");
        session.transaction(sql -> update(sql, statement, state, version, version));
    }
}
