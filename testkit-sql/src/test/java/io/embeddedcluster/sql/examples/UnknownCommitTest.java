package io.embeddedcluster.sql.examples;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sql-servers")
// tag::first[]
@EmbeddedCluster(topics = @Topic(name = "orders"))
class UnknownCommitTest {

    @Test
    void retryAfterALostAnswerShipsTwice(World world, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.postgres(world, "db", "create table shipments (order_id text)");
        Rows shipments = db.rows("select order_id from shipments");
        db.faults().commit().once().loseAnswer();

        shop.send(new ProducerRecord<>("orders", "order-1")).get();
        try {
            ship(db.jdbcUrl());
        } catch (SQLException unknown) {
            ship(db.jdbcUrl());
        }

        Error failure =
                assertThrows(CheckFailedError.class, () -> shipments.check().happenedOnceFor("orders"));
        assertTrue(failure.getMessage().contains("was stored in shipments twice:"));
    }

    static void ship(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("insert into shipments values ('order-1')");
        }
    }
}
// end::first[]
