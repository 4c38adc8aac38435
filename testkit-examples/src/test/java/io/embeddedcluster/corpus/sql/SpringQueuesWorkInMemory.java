package io.embeddedcluster.corpus.sql;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;

/**
 * A listener hands each order to a writer's thread, and returns. The container commits the order, which a crash then loses with the writer's queue.
 * In the report, a deployment loses the records that the consumer has fetched and committed automatically.
 *
 * @see <a href="https://github.com/faust-streaming/faust/issues/447">faust-streaming/faust#447</a>
 */
@SpringBootTest(
        classes = {SpringQueuesWorkInMemory.Shop.class, SharedChoice.class},
        properties = {"spring.config.name=shipping", "spring.kafka.consumer.auto-offset-reset=earliest"})
@EmbeddedCluster(topics = @Topic(name = "orders"))
class SpringQueuesWorkInMemory extends Entry {

    @EnableAutoConfiguration
    @Import({SpringDatabase.class, Shipper.class})
    static class Shop {}

    static class Shipper implements DisposableBean {
        private final ExecutorService writer = Executors.newSingleThreadExecutor();
        private final JdbcTemplate jdbc;
        private final AtomicBoolean hasMistake;

        Shipper(JdbcTemplate jdbc, AtomicBoolean hasMistake) {
            this.jdbc = jdbc;
            this.hasMistake = hasMistake;
            jdbc.execute("create table if not exists shipments (order_id varchar(20) primary key)");
        }

        @KafkaListener(id = "shipping", topics = "orders")
        void ship(String order) throws InterruptedException {
            if (hasMistake.get()) {
                Future<?> unusedResult = writer.submit(() -> store(order));
            } else {
                store(order);
            }
        }

        private int store(String order) throws InterruptedException {
            while (true) {
                try {
                    return jdbc.update("merge into shipments key (order_id) values (?)", order);
                } catch (DataAccessException unreachable) {
                    work(200);
                }
            }
        }

        @Override
        public void destroy() {
            writer.shutdownNow();
        }
    }

    @BeforeEach
    void reset(@Autowired AtomicBoolean hasMistake) {
        hasMistake.set(isWrong);
    }

    @ExploreTest(also = "replace-context")
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) throws Exception {
        Topics.place(shop, ORDERS);

        Rows shipments = Sql.linkOf(world).rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }
}
