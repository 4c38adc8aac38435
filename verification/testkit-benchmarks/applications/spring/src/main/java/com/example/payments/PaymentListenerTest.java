package com.example.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.jdbc.JdbcTestUtils;

/** All runs share one database in a file, and H2 locks this file. So only one run can work at a time. */
@SpringBootTest
@EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders", partitions = 2, replicationFactor = 3))
class PaymentListenerTest {

    private static final List<String> ORDERS =
            IntStream.rangeClosed(1, 10).mapToObj(number -> "order-" + number).toList();

    @Autowired
    private JdbcTemplate database;

    @BeforeEach
    void deleteRows() {
        JdbcTestUtils.deleteFromTables(database, "payments", "unpaid_orders");
    }

    @ExploreTest(seconds = 3600)
    void eachOrderIsPaid(KafkaProducer<String, String> shop) {
        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(database.queryForList("SELECT order_id FROM payments", String.class))
                        .containsExactlyInAnyOrderElementsOf(ORDERS));
    }

    @TestConfiguration
    static class Stubs {

        @Bean
        PaymentGateway gatewayThatIsBusyOnce() {
            AtomicBoolean isBusy = new AtomicBoolean(true);
            return order -> {
                if (order.equals("order-5") && isBusy.getAndSet(false)) {
                    throw new IllegalStateException("the gateway is busy");
                }
                return "receipt for " + order;
            };
        }
    }
}
