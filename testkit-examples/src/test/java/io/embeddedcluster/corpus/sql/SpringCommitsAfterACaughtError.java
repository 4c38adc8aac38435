package io.embeddedcluster.corpus.sql;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A listener ignores the error of an optional statement, so PostgreSQL silently turns its COMMIT into a rollback.
 * The twin has a savepoint around this statement.
 *
 * @see <a href="https://github.com/pgjdbc/pgjdbc/issues/1697">pgjdbc/pgjdbc#1697</a>
 */
@SpringBootTest(
        classes = SpringCommitsAfterACaughtError.Shop.class,
        properties = {
            "spring.config.name=shipping",
            "spring.kafka.consumer.auto-offset-reset=earliest",
            "spring.kafka.listener.concurrency=2"
        })
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 2))
class SpringCommitsAfterACaughtError extends Entry {

    @EnableAutoConfiguration
    @Import({SpringBeans.class, Shipper.class})
    static class Shop {

        @Bean
        DataSource dataSource(World world) {
            SqlLink db = Sql.postgres(
                    world,
                    "db",
                    "create table shipments (order_id varchar(20) primary key)",
                    "create table statistics (deliveries int)",
                    "insert into statistics values (0)");
            return Pools.evicting(db.jdbcUrl());
        }
    }

    static class Shipper {
        private final JdbcTemplate jdbc;
        private final TransactionTemplate savepoint;
        private final AtomicBoolean hasMistake;

        Shipper(JdbcTemplate jdbc, PlatformTransactionManager transactions, AtomicBoolean hasMistake) {
            this.jdbc = jdbc;
            this.hasMistake = hasMistake;
            savepoint = new TransactionTemplate(transactions);
            savepoint.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        }

        @Transactional
        @KafkaListener(id = "shipping", topics = "orders")
        void ship(String order) {
            jdbc.update("insert into shipments values (?) on conflict do nothing", order);
            try {
                if (hasMistake.get()) {
                    count();
                } else {
                    savepoint.executeWithoutResult(status -> count());
                }
            } catch (DataAccessException notCounted) {
                // The statistics are only an estimate, and must not delay a shipment.
            }
        }

        private void count() {
            jdbc.update("update statistics set deliveries = deliveries + 1");
        }
    }

    @BeforeEach
    void reset(@Autowired AtomicBoolean hasMistake, @Autowired JdbcTemplate jdbc) {
        hasMistake.set(isWrong);
        jdbc.execute("delete from shipments; update statistics set deliveries = 0");
    }

    @ExploreTest
    void eachOrderIsShipped(World world, Cluster kafka, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.linkOf(world);
        kafka.await().group("shipping").hasMembers(2);

        Topics.place(shop, ORDERS);

        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("all orders are shipped", () -> shipments.count() >= ORDERS.size());
        shipments.check().happenedOnceFor("orders");
    }
}
