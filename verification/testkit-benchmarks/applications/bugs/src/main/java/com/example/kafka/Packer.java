package com.example.kafka;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Announces a parcel for each order. Its bug: it ignores the result of its send. */
@SpringBootApplication(exclude = DataSourceAutoConfiguration.class)
class Packer {

    private final KafkaTemplate<String, String> kafka;

    Packer(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    @KafkaListener(id = "packer", topics = "orders")
    void pack(String order) {
        Object unusedResult = kafka.send("parcels", order);
    }
}
