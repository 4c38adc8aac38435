package io.embeddedcluster.corpus.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * A job selects the open orders without a lock, and ships them. Its transaction is right for one replica, but a second replica selects the same rows.
 * In the report, two pods run the same job during each rollout.
 *
 * @see <a href="https://github.com/JiRaska/open-bank-oss/pull/1415">JiRaska/open-bank-oss#1415</a>
 */
@SpringBootTest(
        classes = {SpringReplicasClaimTheSameRows.Shop.class, SharedChoice.class},
        properties = "spring.config.name=shipping")
@EmbeddedCluster
class SpringReplicasClaimTheSameRows extends Entry {

    @EnableAutoConfiguration
    @EnableScheduling
    @Import({SpringDatabase.class, Shipper.class})
    static class Shop {}

    static class Shipper {
        private final JdbcTemplate jdbc;
        private final AtomicBoolean hasMistake;

        Shipper(JdbcTemplate jdbc, AtomicBoolean hasMistake) {
            this.jdbc = jdbc;
            this.hasMistake = hasMistake;
            jdbc.execute("create table if not exists orders (id varchar(20) primary key, is_open boolean)");
            jdbc.execute("create table if not exists shipments (order_id varchar(20))");
        }

        // tag::claim[]
        @Transactional
        @Scheduled(fixedDelay = 500)
        void shipOpenOrders() {
            String query;
            if (hasMistake.get()) {
                query = "select id from orders where is_open";
            } else {
                query = "select id from orders where is_open for update skip locked";
            }
            for (String order : jdbc.queryForList(query, String.class)) {
                jdbc.update("insert into shipments values (?)", order);
                jdbc.update("update orders set is_open = false where id = ?", order);
            }
        }
        // end::claim[]
    }

    @Autowired
    JdbcTemplate jdbc;

    @BeforeEach
    void reset(@Autowired AtomicBoolean hasMistake) {
        hasMistake.set(isWrong);
    }

    @ExploreTest(also = "second-replica")
    void eachOrderIsShippedOnce(World world) {
        ORDERS.forEach(order -> jdbc.update("insert into orders values (?, true)", order));

        world.await().until("all orders are shipped", () -> shipments().size() >= ORDERS.size());
        assertThat(shipments()).containsExactlyInAnyOrderElementsOf(ORDERS);
    }

    private List<String> shipments() {
        return jdbc.queryForList("select order_id from shipments", String.class);
    }
}
