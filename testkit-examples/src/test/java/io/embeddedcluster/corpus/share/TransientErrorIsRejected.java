package io.embeddedcluster.corpus.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.examples.shipping.Database;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;

/**
 * The consumer rejects a record after any error of its database, so the record never comes again.
 * The twin releases the record. It first waits for the database, because a record has only five deliveries.
 *
 * @see <a href="https://github.com/spring-projects/spring-kafka/pull/4338">spring-projects/spring-kafka#4338</a>
 *     The report differs: Spring's container rejects the record after any exception of a listener.
 */
class TransientErrorIsRejected extends ShareEntry {

    private static final long BACK_OFF_MILLIS = 3_000;

    @ExploreTest
    void eachOrderIsStored(World world, KafkaProducer<String, String> shop) throws SQLException {
        try (Database database = new Database("")) {
            world.link("db", database.address());
            world.application("writer", 1, instance -> {
                KafkaShareConsumer<String, String> consumer = member(instance.properties(), "explicit");
                DataSource source = database.through(instance.properties().getProperty("link.db"));
                return new Worker(() -> storeNextOrders(consumer, source), consumer);
            });

            ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));

            Set<String> stored = new HashSet<>();
            Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                stored.addAll(database.takeShipments());
                assertThat(stored).containsAll(ORDERS);
            });
        }
    }

    private void storeNextOrders(KafkaShareConsumer<String, String> consumer, DataSource source)
            throws InterruptedException {
        boolean hasFailed = false;
        for (ConsumerRecord<String, String> order : consumer.poll(Clients.POLL)) {
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("MERGE INTO shipments VALUES ('" + order.value() + "', '" + order.value() + "')");
                consumer.acknowledge(order, AcknowledgeType.ACCEPT);
            } catch (SQLException failed) {
                hasFailed = true;
                consumer.acknowledge(order, isWrong ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE);
            }
        }
        while (hasFailed && !isWrong && !isUp(source)) {
            work(BACK_OFF_MILLIS);
        }
    }

    private static boolean isUp(DataSource source) {
        try (Connection connection = source.getConnection()) {
            return connection.isValid(1);
        } catch (SQLException down) {
            return false;
        }
    }
}
