package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault reaches the application at its moment, and not when the work of this moment is over. */
@Timeout(60)
class FaultAtItsMomentTest {

    private final Cluster cluster =
            Cluster.builder().topic(TopicSpec.of("orders", 1, 1)).start();
    private final World world = World.of(cluster);

    @AfterEach
    void close() {
        try (cluster) {
            world.close();
        }
    }

    private void placeOrder() {
        try (KafkaProducer<String, String> shop =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            shop.send(new ProducerRecord<>("orders", "coat"));
        }
    }

    private KafkaConsumer<String, String> member() {
        Properties settings = cluster.clientProperties();
        settings.put("group.id", "shipping");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", "false");
        settings.put("heartbeat.interval.ms", "500");
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    /** {@return a negative number before the first heartbeat} */
    private static double secondsSinceHeartbeat(KafkaConsumer<String, String> consumer) {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("last-heartbeat-seconds-ago"))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .sum();
    }

    @ParameterizedTest
    @CsvSource({"add-member, FETCH", "add-member, EFFECT shipped", "expel-members, EFFECT shipped"})
    void momentWaitsForTheHeartbeatThatBringsTheRebalance(String fault, String moment) {
        Effects<String> shipped = world.effects("shipped");
        placeOrder();
        Fault rebalance = world.faults().at(moment).inject(fault);
        try (KafkaConsumer<String, String> consumer = member()) {
            world.await()
                    .until(
                            "the order comes",
                            () -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
            shipped.add("coat");

            assertThat(secondsSinceHeartbeat(consumer)).isNotNegative();
            assertThat(rebalance.timesFired()).isEqualTo(1);
        }
    }

    @Test
    void stalledThreadLetsOtherThreadsOvertakeIt() {
        Effects<String> booked = world.effects("booked");
        Fault stall = world.faults().at("EFFECT booked").inject("stall-thread");
        CompletableFuture<?> slow = CompletableFuture.runAsync(() -> booked.add("stale"));
        world.await().until("the thread stands still", () -> stall.timesFired() == 1);

        booked.add("fresh");
        assertThat(booked.count()).isEqualTo(1);
        stall.close();

        slow.join();
        assertThat(booked.count()).isEqualTo(2);
    }
}
