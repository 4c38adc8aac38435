package io.embeddedcluster.corpus.sql;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;

/**
 * A writer has Spring's default phase, so a shutdown stops it before the listener. The listener then commits the orders that the writer ignores.
 * In the report, a service closes its producers while its consumers still take messages.
 *
 * @see <a href="https://github.com/PostHog/posthog/pull/34261">PostHog/posthog#34261</a>
 */
@SpringBootTest(
        classes = SpringStopsItsWriterFirst.Shop.class,
        properties = {"spring.config.name=shipping", "spring.kafka.consumer.auto-offset-reset=earliest"})
@EmbeddedCluster(topics = @Topic(name = "orders"))
class SpringStopsItsWriterFirst extends Entry {

    @EnableAutoConfiguration
    @Import({SpringBeans.class, SpringDatabase.class, Writer.class, Shipper.class})
    static class Shop {}

    static class Writer implements SmartLifecycle {
        private final JdbcTemplate jdbc;
        private final AtomicBoolean hasMistake;
        private volatile boolean isOpen;

        Writer(JdbcTemplate jdbc, AtomicBoolean hasMistake) {
            this.jdbc = jdbc;
            this.hasMistake = hasMistake;
        }

        void write(String order) {
            if (isOpen) {
                jdbc.update("merge into shipments key (order_id) values (?)", order);
            }
        }

        // tag::phase[]
        @Override
        public int getPhase() {
            if (hasMistake.get()) {
                return DEFAULT_PHASE;
            } else {
                return 0; // starts before the listeners, and stops after them
            }
        }
        // end::phase[]

        @Override
        public void start() {
            isOpen = true;
        }

        @Override
        public void stop() {
            isOpen = false;
        }

        @Override
        public boolean isRunning() {
            return isOpen;
        }
    }

    static class Shipper {
        private final Writer writer;

        Shipper(Writer writer) {
            this.writer = writer;
        }

        @KafkaListener(id = "shipping", topics = "orders")
        void ship(String order) {
            writer.write(order);
        }
    }

    @BeforeEach
    void reset(@Autowired AtomicBoolean hasMistake, @Autowired JdbcTemplate jdbc) {
        hasMistake.set(isWrong);
        jdbc.execute("create table if not exists shipments (order_id varchar(20) primary key)");
    }

    @ExploreTest
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) throws Exception {
        Topics.place(shop, ORDERS);

        Rows shipments = Sql.linkOf(world).rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }
}
