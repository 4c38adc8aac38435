package com.example.payments;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.stereotype.Component;

/** A failed charge goes through a retry topic. An order can come twice, so each write is idempotent. */
@Component
class PaymentListener {

    private final PaymentGateway gateway;
    private final JdbcTemplate database;

    PaymentListener(PaymentGateway gateway, JdbcTemplate database) {
        this.gateway = gateway;
        this.database = database;
    }

    @RetryableTopic
    @KafkaListener(topics = "orders")
    void charge(String order) {
        database.update("MERGE INTO payments KEY (order_id) VALUES (?, ?)", order, gateway.charge(order));
    }

    @DltHandler
    void giveUp(String order) {
        database.update("MERGE INTO unpaid_orders KEY (order_id) VALUES (?)", order);
    }
}
