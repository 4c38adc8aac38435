package io.embeddedcluster.published.second;

import io.embeddedcluster.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Wall clocks that are wrong. */
@Timeout(60)
class ClockFaultTest {

    @Test
    void aWeekPassesInAMoment() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(1)
                .quorum(1)
                .brokerConfig("log.retention.check.interval.ms", "50")
                .topic(TopicSpec.of("orders", 1, 1)
                        .withConfig("message.timestamp.type", "LogAppendTime")
                        .withConfig(
                                "retention.ms",
                                String.valueOf(Duration.ofDays(7).toMillis())))
                .start()) {
            Broker broker = cluster.broker(1);
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
                long now = timestamp(producer);
                assertThat(cluster.records("orders")).hasSize(1);

                try (Fault fast = cluster.faults().clock(broker).ahead(Duration.ofDays(8))) {
                    await().until(() -> cluster.records("orders").isEmpty());
                    assertThat(timestamp(producer) - now)
                            .isGreaterThanOrEqualTo(Duration.ofDays(8).toMillis());
                    assertThat(fast.timesFired()).isPositive();
                }
                try (Fault slow = cluster.faults().clock(broker).behind(Duration.ofHours(1))) {
                    assertThat(timestamp(producer)).isLessThan(now);
                    assertThat(slow.timesFired()).isPositive();
                }
                assertThat(timestamp(producer))
                        .isBetween(now, now + Duration.ofMinutes(2).toMillis());

                long hourLater = now + Duration.ofHours(1).toMillis();
                try (Fault drift = cluster.faults().clock(broker).drifts(100_000)) {
                    await().until(() -> timestamp(producer) > hourLater);
                    assertThat(drift.timesFired()).isPositive();
                }
                try (Fault jumps = cluster.faults().clock(broker).jumps(Duration.ofHours(2), Duration.ofMillis(20))) {
                    await().until(() -> timestamp(producer) > hourLater);
                    await().until(() -> timestamp(producer) < hourLater);
                    assertThat(jumps.timesFired()).isPositive();
                }
                try (Fault stop = cluster.faults().clock(broker).drifts(0)) {
                    assertThat(timestamp(producer)).isEqualTo(timestamp(producer));
                    assertThat(stop.timesFired()).isPositive();
                }
            }
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.faults().clock(broker).ahead(Duration.ZERO))
                    .withMessage("time: PT0S (expected: more than nothing)");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.faults().clock(broker).drifts(1))
                    .withMessage("speed: 1.0 (expected: not negative, and not 1)");
        }
    }

    private static long timestamp(KafkaProducer<String, String> producer) throws Exception {
        return producer.send(new ProducerRecord<>("orders", "a"))
                .get(30, TimeUnit.SECONDS)
                .timestamp();
    }
}
