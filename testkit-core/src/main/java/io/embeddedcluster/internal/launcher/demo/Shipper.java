package io.embeddedcluster.internal.launcher.demo;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The application that the demo explores: a consumer that ships each order. Threading: its own thread; any thread can close it. */
final class Shipper implements AutoCloseable {

    static final String TOPIC = "orders";

    private static final Duration POLL = Duration.ofMillis(20);

    private final KafkaConsumer<String, String> consumer;
    private final boolean commitsFirst;
    private final Consumer<String> shipping;
    private final Thread thread = new Thread(this::work, "shipper");
    private volatile boolean isRunning = true;

    /** @param commitsFirst whether the application has the bug */
    Shipper(Properties addresses, boolean commitsFirst, Consumer<String> shipping) {
        addresses.putAll(Map.of(
                "group.id",
                "shipping",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false",
                "fetch.max.wait.ms",
                "20"));
        this.consumer = new KafkaConsumer<>(addresses, new StringDeserializer(), new StringDeserializer());
        this.commitsFirst = commitsFirst;
        this.shipping = shipping;
        thread.start();
    }

    private void work() {
        try (consumer) {
            consumer.subscribe(List.of(TOPIC));
            while (isRunning) {
                ship(consumer.poll(POLL));
            }
        }
    }

    private void ship(ConsumerRecords<String, String> orders) {
        if (orders.isEmpty()) {
            return;
        }
        if (commitsFirst) {
            commit();
        }
        orders.forEach(order -> shipping.accept(order.value()));
        if (!commitsFirst) {
            commit();
        }
    }

    private void commit() {
        try {
            consumer.commitSync();
        } catch (KafkaException refused) {
            // The group gets these orders again.
        }
    }

    @Override
    public void close() {
        isRunning = false;
        try {
            thread.join();
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}
