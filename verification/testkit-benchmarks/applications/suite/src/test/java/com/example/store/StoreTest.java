package com.example.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootTest
class StoreTest extends Servers {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Autowired
    Store store;

    @Autowired
    Purchases purchases;

    @Autowired
    KafkaTemplate<String, String> shop;

    @Test
    void contextLoads() {
        assertThat(store).isNotNull();
    }

    @Test
    void showsTheStatus() {
        purchases.save(Purchase.of("scarf", "packed"));

        assertThat(store.statusOf("scarf")).contains("packed");
    }

    @Test
    void announcesARecommendation(@Autowired ConsumerFactory<String, String> consumers) {
        store.recommend("gloves");

        try (Consumer<String, String> reader = consumers.createConsumer("readers", "")) {
            reader.subscribe(List.of("recommendations"));
            assertThat(reader.poll(LIMIT)).extracting(ConsumerRecord::value).contains("gloves");
        }
    }

    @Test
    void chargesEachOrder() {
        List.of("coat", "hat").forEach(item -> shop.send("orders", item, item).join());

        await().atMost(LIMIT).until(() -> purchases.countByStatus("paid") == 2);
    }

    @Test
    void forgetsAReturnedItem() {
        purchases.save(Purchase.of("shoes", "packed"));

        shop.send("returns", "shoes", "shoes").join();

        await().atMost(LIMIT).until(() -> !purchases.existsById("shoes"));
    }
}
