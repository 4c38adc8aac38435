package com.example.redis;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Picks each order of a list. Its bug: it removes the order before the work. */
@SpringBootApplication(exclude = DataSourceAutoConfiguration.class)
@EnableScheduling
class Picker {

    private final StringRedisTemplate redis;

    Picker(StringRedisTemplate redis) {
        this.redis = redis;
    }

    @Scheduled(fixedDelay = 200)
    void pick() {
        String order = redis.opsForList().rightPop("orders");
        if (order != null) {
            redis.opsForSet().add("picked", order);
        }
    }
}
