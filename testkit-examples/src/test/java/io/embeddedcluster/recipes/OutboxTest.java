package io.embeddedcluster.recipes;

import static io.embeddedcluster.fault.KafkaError.TOPIC_AUTHORIZATION_FAILED;
import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(topics = @Topic(name = "orders"))
class OutboxTest {

    @Test
    void eventOutlastsARefusedSend(World world, Cluster cluster, KafkaProducer<String, String> producer)
            throws Exception {
        SqlLink db = Sql.link(world, "db", "jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
        Fault refusal = cluster.faults().onEveryBroker().request(PRODUCE).once().answer(TOPIC_AUTHORIZATION_FAILED);

        try (Connection connection = DriverManager.getConnection(db.jdbcUrl(), "sa", "")) {
            update(connection, "create table orders (id varchar(20))");
            update(connection, "create table outbox (id serial, event varchar(20))");
            place("coat", connection);
            relay(connection, producer); // meets the refusal
            relay(connection, producer);
        }
        producer.flush();

        assertThat(refusal.timesFired()).isEqualTo(1);
        assertThat(db.rows("select id from orders").values()).containsExactly("coat");
        assertThat(db.rows("select event from outbox").values()).isEmpty();
        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow())
                .containsExactly("coat");
    }

    /** Stands for your application, which stores an order and its event in one transaction. */
    static void place(String order, Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        update(connection, "insert into orders values (?)", order);
        update(connection, "insert into outbox (event) values (?)", order);
        connection.commit();
        connection.setAutoCommit(true);
    }

    /** Stands for one round of your relay. */
    static void relay(Connection connection, KafkaProducer<String, String> producer) {
        try (Statement query = connection.createStatement();
                ResultSet row = query.executeQuery("select id, event from outbox order by id")) {
            while (row.next()) {
                ProducerRecord<String, String> event = new ProducerRecord<>("orders", row.getString("event"));
                producer.send(event).get();
                update(connection, "delete from outbox where id = ?", row.getLong("id"));
            }
        } catch (Exception failure) {
            System.err.println("The row stays for the next round: " + failure);
        }
    }

    static void update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }
}
// end::recipe[]
