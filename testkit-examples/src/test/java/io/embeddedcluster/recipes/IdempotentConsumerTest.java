package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(topics = @Topic(name = "orders"))
class IdempotentConsumerTest {

    @Test
    void orderThatComesAgainIsShippedOnce(
            World world, KafkaProducer<String, String> shop, KafkaConsumer<String, String> consumer) throws Exception {
        SqlLink db = Sql.link(world, "db", "jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
        try (Connection connection = DriverManager.getConnection(db.jdbcUrl(), "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("create table shipments (order_id varchar(20) primary key)");
        }
        // The database commits the first shipment, but its answer is lost.
        Fault lostAnswer = db.faults().commit().once().loseAnswer();

        shop.send(new ProducerRecord<>("orders", "coat")).get();
        shop.send(new ProducerRecord<>("orders", "hat")).get();
        consumer.subscribe(List.of("orders"));
        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("the last order is shipped", () -> {
            shipNextOrders(consumer, db.jdbcUrl());
            return shipments.values().contains("hat");
        });

        assertThat(lostAnswer.timesFired()).isEqualTo(1);
        shipments.check().happenedOnceFor("orders");
    }

    /** Stands for one round of your application. */
    static void shipNextOrders(KafkaConsumer<String, String> consumer, String jdbcUrl) {
        for (ConsumerRecord<String, String> order : consumer.poll(Duration.ofMillis(100))) {
            try (Connection connection = DriverManager.getConnection(jdbcUrl, "sa", "");
                    PreparedStatement insert = connection.prepareStatement("insert into shipments values (?)")) {
                insert.setString(1, order.value());
                insert.executeUpdate();
            } catch (SQLException failure) {
                boolean isShippedAlready = "23505".equals(failure.getSQLState()); // a duplicate key
                if (!isShippedAlready) {
                    consumer.seek(new TopicPartition(order.topic(), order.partition()), order.offset());
                    return; // the order comes again in the next round
                }
            }
        }
    }
}
// end::recipe[]
