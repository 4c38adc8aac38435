package com.example.store;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.kafka.KafkaContainer;

/** The containers and the stub that all tests share. */
abstract class Servers {
    private static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:3.9.1");
    private static final PostgreSQLContainer<?> POSTGRES = new PostgreSQLContainer<>("postgres:14");

    static {
        KAFKA.start();
        POSTGRES.start();
    }

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) throws IOException {
        HttpServer bank = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        bank.createContext("/payments", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        bank.start();
        properties.add("bank.url", () -> "http://127.0.0.1:" + bank.getAddress().getPort());
        properties.add("spring.kafka.bootstrap-servers", KAFKA::getBootstrapServers);
        properties.add("spring.datasource.url", POSTGRES::getJdbcUrl);
        properties.add("spring.datasource.username", POSTGRES::getUsername);
        properties.add("spring.datasource.password", POSTGRES::getPassword);
    }
}
