package com.example.probes;

import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.ConsumerFactory;

/**
 * Records each probe of a topic in a table. Its bug: after each probe it commits the position of the whole poll, so a
 * failure in the middle of a batch skips the rest.
 *
 * @see <a href="https://github.com/linkedin/kafka-monitor/issues/303">The report</a>
 */
@SpringBootApplication
class ProbeRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(ProbeRecorder.class);

    private final ConsumerFactory<String, String> consumers;
    private final JdbcTemplate database;
    private final boolean corrected;
    private volatile boolean running = true;

    ProbeRecorder(
            ConsumerFactory<String, String> consumers,
            JdbcTemplate database,
            @Value("${corrected:false}") boolean corrected) {
        this.consumers = consumers;
        this.database = database;
        this.corrected = corrected;
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        Thread.ofPlatform().name("probe-recorder").daemon().start(this::run);
    }

    @PreDestroy
    void stop() {
        running = false;
    }

    private void run() {
        while (running) {
            try (Consumer<String, String> consumer = consumers.createConsumer("recorder", "")) {
                consumer.subscribe(List.of("probes"));
                while (running) {
                    consumer.poll(Duration.ofMillis(200)).forEach(probe -> save(consumer, probe));
                }
            } catch (RuntimeException failure) {
                LOG.warn("Joining the group again", failure);
            }
        }
    }

    private void save(Consumer<String, String> consumer, ConsumerRecord<String, String> probe) {
        database.update("insert into probes values (?) on conflict do nothing", probe.value());
        if (corrected) {
            TopicPartition partition = new TopicPartition(probe.topic(), probe.partition());
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(probe.offset() + 1)));
        } else {
            consumer.commitSync();
        }
    }
}
