package io.embeddedcluster.recipes;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(topics = @Topic(name = "orders"))
class NightlyTest {

    @Test
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = world.effects("shipped");
        world.application("shipper", 1, instance -> startShipper(instance.properties(), shipped.by(instance)));

        shop.send(new ProducerRecord<>("orders", "coat"));
        shop.send(new ProducerRecord<>("orders", "hat"));

        world.await().until("two orders are shipped", () -> shipped.count() >= 2);
        shipped.check().atLeastOnce("orders");
    }

    /** Stands for your application. It connects to the given addresses, and reports each shipped order. */
    static AutoCloseable startShipper(Properties addresses, Consumer<String> shipped) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers", addresses.getProperty("bootstrap.servers"),
                "group.id", "shipping",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false");
        AtomicBoolean isRunning = new AtomicBoolean(true);
        Thread thread = new Thread(() -> {
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                while (isRunning.get()) {
                    ConsumerRecords<String, String> orders = consumer.poll(Duration.ofMillis(100));
                    orders.forEach(order -> shipped.accept(order.value()));
                    consumer.commitAsync();
                }
            }
        });
        thread.start();
        return () -> {
            isRunning.set(false);
            thread.join(60_000);
        };
    }
}
// end::recipe[]
