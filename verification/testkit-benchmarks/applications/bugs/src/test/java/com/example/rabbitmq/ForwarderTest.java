package com.example.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.containers.RabbitMQContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@SpringBootTest
@Testcontainers
class ForwarderTest {

    private static final List<String> ORDERS = List.of("coat", "hat", "scarf");

    @Container
    static final RabbitMQContainer RABBIT = new RabbitMQContainer("rabbitmq:3.13-management");

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) {
        properties.add("spring.rabbitmq.addresses", RABBIT::getAmqpUrl);
    }

    @Test
    void eachOrderIsForwarded(@Autowired RabbitTemplate shop) {
        ORDERS.forEach(order -> shop.convertAndSend("orders", order));

        Set<Object> parcels = new HashSet<>();
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().untilAsserted(() -> {
            parcels.add(shop.receiveAndConvert("parcels"));
            assertThat(parcels).containsAll(ORDERS);
        });
    }
}
