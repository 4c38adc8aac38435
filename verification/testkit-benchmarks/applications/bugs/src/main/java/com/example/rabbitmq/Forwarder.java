package com.example.rabbitmq;

import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Forwards each order. Its bug: it waits for no confirm. */
@SpringBootApplication(exclude = DataSourceAutoConfiguration.class)
class Forwarder {

    private final RabbitTemplate rabbit;

    Forwarder(RabbitTemplate rabbit) {
        this.rabbit = rabbit;
    }

    @Bean
    static Queue orders() {
        return new Queue("orders");
    }

    @Bean
    static Queue parcels() {
        return new Queue("parcels");
    }

    @RabbitListener(queues = "orders")
    void forward(String order) {
        rabbit.convertAndSend("parcels", order);
    }
}
