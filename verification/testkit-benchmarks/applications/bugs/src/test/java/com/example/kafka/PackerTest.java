package com.example.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

@SpringBootTest
@Testcontainers
class PackerTest {

    private static final List<String> ORDERS = List.of("coat", "hat", "scarf");

    @Container
    static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:3.9.1");

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) {
        properties.add("spring.kafka.bootstrap-servers", KAFKA::getBootstrapServers);
        properties.add("spring.kafka.consumer.auto-offset-reset", () -> "earliest");
    }

    @Test
    void eachOrderGetsAParcel(
            @Autowired KafkaTemplate<String, String> shop, @Autowired ConsumerFactory<String, String> consumers) {
        ORDERS.forEach(order -> shop.send("orders", order).join());

        Set<String> parcels = new HashSet<>();
        try (Consumer<String, String> reader = consumers.createConsumer("test", "")) {
            reader.subscribe(List.of("parcels"));
            await().pollInSameThread().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                reader.poll(Duration.ofMillis(100)).forEach(parcel -> parcels.add(parcel.value()));
                assertThat(parcels).containsAll(ORDERS);
            });
        }
    }
}
