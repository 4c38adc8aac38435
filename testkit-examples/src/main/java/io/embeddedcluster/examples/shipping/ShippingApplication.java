package io.embeddedcluster.examples.shipping;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.ValueOperations;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Reads orders from Kafka, and writes one shipment for each order into a database. An order can arrive in several records, so Redis remembers the
 * first record of each order. Redis can forget, so the table needs a unique key on the order too.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class ShippingApplication {

    private static final long MILLIS_BETWEEN_TRIES = 20;

    private final ValueOperations<String, String> firstRecords;
    private final DataSource database;

    /** Called by Spring. */
    ShippingApplication(StringRedisTemplate redis, DataSource database) {
        this.firstRecords = redis.opsForValue();
        this.database = database;
    }

    @KafkaListener(id = "shipping", topics = "orders")
    void ship(ConsumerRecord<String, String> order) throws SQLException {
        String record = order.partition() + "@" + order.offset();
        String key = "seen:" + order.value();
        if (Boolean.TRUE.equals(firstRecords.setIfAbsent(key, record)) || isFirstOrForgotten(record, key)) {
            insert(record, order.value());
        }
    }

    /** An earlier try of the same record may have failed before it wrote the shipment. */
    private boolean isFirstOrForgotten(String record, String key) {
        String first = firstRecords.get(key);
        return first == null || first.equals(record);
    }

    private void insert(String record, String order) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO shipments VALUES (?, ?)")) {
            insert.setString(1, record);
            insert.setString(2, order);
            insert.executeUpdate();
        } catch (SQLIntegrityConstraintViolationException shippedBefore) {
            // The table has this shipment already.
        }
    }

    @Bean
    static CommonErrorHandler retries() {
        return new DefaultErrorHandler(new FixedBackOff(MILLIS_BETWEEN_TRIES, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
