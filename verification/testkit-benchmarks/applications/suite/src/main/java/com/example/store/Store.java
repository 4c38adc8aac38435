package com.example.store;

import java.time.Duration;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;

@Service
class Store {
    private final Purchases purchases;
    private final KafkaTemplate<String, String> events;
    private final RestClient bank;

    Store(Purchases purchases, KafkaTemplate<String, String> events, @Value("${bank.url}") String bankUrl) {
        this.purchases = purchases;
        this.events = events;
        SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
        requests.setReadTimeout(Duration.ofSeconds(3));
        bank = RestClient.builder().requestFactory(requests).baseUrl(bankUrl).build();
    }

    void recommend(String item) {
        events.send("recommendations", item, item).join();
    }

    Optional<String> statusOf(String item) {
        return purchases.findById(item).map(purchase -> purchase.status);
    }

    @KafkaListener(id = "cashier", topics = "orders")
    void charge(String item) {
        bank.put().uri("/payments/{item}", item).retrieve().toBodilessEntity();
        purchases.save(Purchase.of(item, "paid"));
    }

    @KafkaListener(id = "returns", topics = "returns")
    void takeBack(String item) {
        purchases.deleteById(item);
    }
}
