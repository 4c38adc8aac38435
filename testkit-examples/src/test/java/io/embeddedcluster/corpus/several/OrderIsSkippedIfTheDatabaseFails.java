package io.embeddedcluster.corpus.several;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.examples.shipping.Database;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;

/**
 * The consumer only logs an error of its database, and commits.
 *
 * @see <a href="https://github.com/mateusjunges/laravel-kafka/issues/394">mateusjunges/laravel-kafka#394</a>
 *     The report differs: any exception, not only a database's.
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class OrderIsSkippedIfTheDatabaseFails extends Entry {

    @ExploreTest
    void eachOrderIsStored(World world, KafkaProducer<String, String> shop) throws SQLException {
        Set<String> stored = new HashSet<>();
        try (Database database = new Database("")) {
            world.link("db", database.address());
            world.application("writer", 1, instance -> {
                KafkaConsumer<String, String> consumer = Clients.ofOrders(instance.properties());
                DataSource source = database.through(instance.properties().getProperty("link.db"));
                return new Worker(
                        () -> {
                            ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                            boolean areStored = true;
                            for (ConsumerRecord<String, String> order : orders) {
                                areStored &= store(source, order.value());
                            }
                            // tag::mistake[]
                            if (isWrong) {
                                Clients.commit(consumer, orders);
                            } else if (areStored) {
                                Clients.commit(consumer, orders);
                            } else {
                                Clients.rewind(consumer, orders); // seeks back, so the orders come again
                            }
                            // end::mistake[]
                        },
                        consumer);
            });

            ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

            Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                stored.addAll(database.takeShipments());
                assertThat(stored).containsAll(ORDERS);
            });
        }
    }

    private static boolean store(DataSource source, String order) {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("MERGE INTO shipments VALUES ('" + order + "', '" + order + "')");
            return true;
        } catch (SQLException failed) {
            return false;
        }
    }
}
