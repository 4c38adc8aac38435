package io.embeddedcluster.dropin.recipes;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.dropin.DropIn;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

@Tag("slow")
@DirtiesContext
// tag::recipe[]
@SpringBootTest
@Testcontainers
class ServiceConnectionTest {

    @Container
    @ServiceConnection
    static final KafkaContainer KAFKA =
            new KafkaContainer("apache/kafka:3.9.1").withEnv("EMBEDDEDCLUSTER_BROKERS", "3"); // added

    @Autowired
    KafkaTemplate<String, String> shop;

    @Test
    void shopGoesOnWithTheNextLeader() throws Exception {
        shop.send("orders", "coat").get();
        Cluster cluster = DropIn.clusterOf(KAFKA); // added
        cluster.leaderOf("orders", 0).kill(); // added

        var hat = shop.send("orders", "hat").get(20, SECONDS);

        assertThat(hat.getRecordMetadata().offset()).isEqualTo(1);
    }

    /** Stands for your application. */
    @Configuration
    @EnableAutoConfiguration
    static class Shop {}
}
// end::recipe[]
