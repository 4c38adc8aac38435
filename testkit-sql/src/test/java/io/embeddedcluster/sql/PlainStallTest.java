package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A plain test stalls the thread of a request, as the code of a find does. The agent stays in the JVM, as after an exploration. */
@Timeout(60)
@Isolated
@Tag("slow")
@Tag("explores")
@EmbeddedCluster(brokers = 1, topics = @Topic(name = "orders", partitions = 1))
class PlainStallTest {

    @Test
    void secondThreadOvertakesAStalledStatement(World world) throws SQLException {
        SqlLink db = Sql.link(world, "db", "jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
        execute(db, "create table orders (id identity, item varchar(9))");
        Fault stall = world.faults().at("INSERT into orders").inject("stall-thread");

        overtake(
                world,
                stall,
                item -> assertThatCode(() -> execute(db, "insert into orders (item) values ('" + item + "')"))
                        .doesNotThrowAnyException());

        assertThat(db.rows("select item from orders order by id").values()).containsExactly("fresh", "stale");
    }

    private static void execute(SqlLink db, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(db.jdbcUrl(), "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void secondThreadOvertakesAStalledSendOfTheSameProducer(
            World world, Cluster cluster, KafkaProducer<String, String> shop) {
        Fault stall = world.faults().at("PRODUCE of topic orders").inject("stall-thread");

        overtake(
                world,
                stall,
                item -> assertThat(shop.send(new ProducerRecord<>("orders", item)))
                        .succeedsWithin(Duration.ofSeconds(30)));

        assertThat(cluster.records("orders"))
                .extracting(each -> each.valueText().orElseThrow())
                .containsExactly("fresh", "stale");
    }

    private static void overtake(World world, Fault stall, Consumer<String> write) {
        CompletableFuture<?> slow =
                CompletableFuture.runAsync(() -> write.accept("stale"), task -> new Thread(task).start());
        world.await().until("the thread stands still", () -> stall.timesFired() == 1);
        write.accept("fresh");
        stall.close();
        slow.join();
    }
}
