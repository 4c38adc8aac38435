package com.example.outbox;

import jakarta.persistence.EntityManager;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Ships each order once, and announces it at least once through an outbox. */
@Service
@Transactional
class ShippingService {

    private final EntityManager entities;
    private final KafkaTemplate<String, String> kafka;

    ShippingService(EntityManager entities, KafkaTemplate<String, String> kafka) {
        this.entities = entities;
        this.kafka = kafka;
    }

    @KafkaListener(id = "shipping", topics = "orders")
    void ship(String item) {
        if (entities.find(Shipment.class, item) == null) {
            Shipment shipment = new Shipment();
            shipment.item = item;
            entities.persist(shipment);
            Outbox event = new Outbox();
            event.item = item;
            entities.persist(event);
        }
    }

    @Scheduled(fixedDelay = 500)
    void relay() {
        for (Outbox event : entities.createQuery("from Outbox where not isSent order by id", Outbox.class)
                .getResultList()) {
            kafka.send("shipped", event.item, event.item).join();
            event.isSent = true;
        }
    }
}
