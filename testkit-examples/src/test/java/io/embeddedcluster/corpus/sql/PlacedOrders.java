package io.embeddedcluster.corpus.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.world.World;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.test.annotation.DirtiesContext;

/** A test that calls an {@link OrderService}, and then reads the orders and their events. */
@SpringBootTest(classes = PlacedOrders.Shop.class, properties = "spring.config.name=shipping")
@EmbeddedCluster(topics = @Topic(name = "events"))
@DirtiesContext
abstract class PlacedOrders extends Entry {

    static final List<String> ITEMS = List.of("hat", "coat");

    @Autowired
    OrderService orders;

    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private Cluster kafka;

    @EnableAutoConfiguration
    @EnableScheduling
    @Import(OrderService.class)
    static class Shop {

        @Bean
        DataSource dataSource(World world) {
            return Pools.evicting(Sql.postgres(world, "db", OrderService.TABLES).jdbcUrl());
        }
    }

    final void assertOrdersAndEvents() {
        await().untilAsserted(() -> assertThat(Topics.events(kafka)).containsAll(ITEMS));
        assertThat(jdbc.queryForList("select item from orders", String.class)).hasSameElementsAs(ITEMS);
    }
}
