package com.example.store;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** A correct service with a database, two consumers, a producer and an HTTP client. */
@SpringBootApplication
public class StoreApplication {
    @Bean
    DefaultErrorHandler retryForEver() {
        return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
