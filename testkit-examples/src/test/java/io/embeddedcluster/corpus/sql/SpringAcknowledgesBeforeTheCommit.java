package io.embeddedcluster.corpus.sql;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A listener acknowledges in the last line of a transactional method, so Kafka has the offset before H2 commits.
 * In the report, the container commits the offset of a transaction that fails.
 *
 * @see <a href="https://github.com/spring-projects/spring-kafka/issues/2775">spring-projects/spring-kafka#2775</a>
 */
@SpringBootTest(
        classes = SpringAcknowledgesBeforeTheCommit.Shop.class,
        properties = {
            "spring.config.name=shipping",
            "spring.kafka.consumer.auto-offset-reset=earliest",
            "spring.kafka.listener.ack-mode=manual_immediate"
        })
@EmbeddedCluster(topics = @Topic(name = "orders"))
class SpringAcknowledgesBeforeTheCommit extends Entry {

    @EnableAutoConfiguration
    @Import({SpringBeans.class, SpringDatabase.class, Shipper.class})
    static class Shop {}

    static class Shipper {
        private final JdbcTemplate jdbc;
        private final AtomicBoolean hasMistake;

        Shipper(JdbcTemplate jdbc, AtomicBoolean hasMistake) {
            this.jdbc = jdbc;
            this.hasMistake = hasMistake;
        }

        @Transactional
        @KafkaListener(id = "shipping", topics = "orders")
        void ship(String order, Acknowledgment acknowledgment) {
            jdbc.update("merge into shipments key (order_id) values (?)", order);
            if (hasMistake.get()) {
                acknowledgment.acknowledge();
            } else {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        acknowledgment.acknowledge();
                    }
                });
            }
        }
    }

    @BeforeEach
    void reset(@Autowired AtomicBoolean hasMistake, @Autowired JdbcTemplate jdbc) {
        hasMistake.set(isWrong);
        jdbc.execute("create table if not exists shipments (order_id varchar(20) primary key)");
    }

    @ExploreTest
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.linkOf(world);

        Topics.place(shop, ORDERS);

        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }
}
