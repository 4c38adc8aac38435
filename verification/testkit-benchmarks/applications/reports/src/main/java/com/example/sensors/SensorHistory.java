package com.example.sensors;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Keeps the latest reading of a sensor in Redis and all its readings in a table. Its bug: it commits the offset
 * before it writes to the table, and only logs a failure of that write.
 *
 * @see <a href="https://github.com/FIWARE/context.Orion-LD/pull/1968">The report</a>
 */
@SpringBootApplication
class SensorHistory {

    private static final Logger LOG = LoggerFactory.getLogger(SensorHistory.class);

    private final StringRedisTemplate redis;
    private final JdbcTemplate database;
    private final boolean corrected;

    SensorHistory(StringRedisTemplate redis, JdbcTemplate database, @Value("${corrected:false}") boolean corrected) {
        this.redis = redis;
        this.database = database;
        this.corrected = corrected;
    }

    @Bean
    static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> commitByHand() {
        return container -> container.getContainerProperties().setAckMode(AckMode.MANUAL_IMMEDIATE);
    }

    @Bean
    static DefaultErrorHandler retryForever() {
        return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
    }

    @KafkaListener(id = "sensors", topics = "readings")
    void ingest(ConsumerRecord<String, String> reading, Acknowledgment offset) {
        redis.opsForValue().set("latest:" + reading.key(), reading.value());
        if (corrected) {
            archive(reading.value());
            offset.acknowledge();
        } else {
            offset.acknowledge();
            try {
                archive(reading.value());
            } catch (DataAccessException failure) {
                LOG.error("Could not archive {}", reading.value(), failure);
            }
        }
    }

    private void archive(String reading) {
        database.update("insert into history values (?) on conflict do nothing", reading);
    }
}
