package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * After a failover, HikariCP keeps its connections to the old primary, so each retry of a write fails again.
 *
 * @see <a href="https://github.com/brettwooldridge/HikariCP/issues/1556">brettwooldridge/HikariCP#1556</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class PoolKeepsReadOnlyConnections extends Entry {

    @ExploreTest(also = "read-only")
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.postgres(world, "db", "create table shipments (order_id varchar(20) primary key)");
        world.application("shipper", 1, instance -> {
            String url = instance.properties().getProperty("sql.db.url");
            HikariDataSource pool = isWrong ? Pools.plain(url) : Pools.evicting(url);
            return Workers.ofOrders(instance.properties(), order -> ship(pool, order), pool);
        });

        Topics.place(shop, ORDERS);

        Rows shipments = db.rows("select order_id from shipments");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(shipments.values()).hasSameElementsAs(ORDERS));
    }

    private static void ship(DataSource pool, String order) throws SQLException {
        try (Connection sql = pool.getConnection()) {
            update(sql, "insert into shipments values (?) on conflict do nothing", order);
        }
    }
}
