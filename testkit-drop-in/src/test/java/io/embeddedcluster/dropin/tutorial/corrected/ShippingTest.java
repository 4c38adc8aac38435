package io.embeddedcluster.dropin.tutorial.corrected;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.dropin.tutorial.Tutorial;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.context.EmbeddedKafka;

@Tag("explores")
@Tag("comparison")
@Tutorial
@SpringBootTest(properties = "spring.datasource.url=jdbc:tc:postgresql:14:///shop?TC_INITSCRIPT=keyed.sql")
@EmbeddedKafka(topics = "orders", partitions = 1)
class ShippingTest {

    @Autowired
    KafkaTemplate<String, String> shop;

    @Autowired
    JdbcTemplate database;

    @ExploreTest
    void eachOrderIsShippedOnce() {
        database.update("delete from shipments");

        for (String order : List.of("coat", "hat")) {
            shop.send("orders", order).join();
            await().atMost(Duration.ofSeconds(30)).until(() -> shipments().contains(order));
        }

        assertThat(shipments()).containsExactly("coat", "hat");
    }

    List<String> shipments() {
        return database.queryForList("select order_id from shipments order by 1", String.class);
    }
}
