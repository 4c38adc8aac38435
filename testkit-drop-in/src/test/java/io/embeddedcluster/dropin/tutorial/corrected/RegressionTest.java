package io.embeddedcluster.dropin.tutorial.corrected;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.dropin.DropIn;
import io.embeddedcluster.dropin.tutorial.Tutorial;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** {@code TutorialTest} also runs this test with the wrong service. */
@Tag("slow")
@Tutorial
@SpringBootTest(properties = "spring.datasource.url=jdbc:tc:postgresql:14:///shop?TC_INITSCRIPT=keyed.sql")
@EmbeddedKafka(topics = "orders", partitions = 1)
public class RegressionTest {

    @Autowired
    KafkaTemplate<String, String> shop;

    @Autowired
    JdbcTemplate database;

    // tag::test[]
    @Test
    void orderThatComesAgainIsShippedOnce() {
        database.update("delete from shipments");
        DropIn.world()
                .faults()
                .at("OFFSET_COMMIT of group shipping by client consumer-shipping-#")
                .onCall(1)
                .inject("expel-member");

        for (String order : List.of("coat", "hat")) {
            shop.send("orders", order).join();
            await().atMost(Duration.ofSeconds(30)).until(() -> shipments().contains(order));
        }

        assertThat(shipments()).containsExactly("coat", "hat");
    }
    // end::test[]

    List<String> shipments() {
        return database.queryForList("select order_id from shipments order by 1", String.class);
    }
}
