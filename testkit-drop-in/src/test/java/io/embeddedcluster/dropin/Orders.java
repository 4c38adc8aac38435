package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.testcontainers.containers.GenericContainer;

/** Sends orders with a plain client. */
final class Orders {
    private Orders() {}

    static void send(String servers, String value) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "client.id", "shop"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    static Cluster requireServed(GenericContainer<?> container, String servers) throws Exception {
        send(servers, "a coat");
        Cluster cluster = DropIn.clusterOf(container);
        assertThat(cluster.records("orders")).hasSize(1);
        return cluster;
    }

    /** One producer sends before and after an outage. */
    static void sendAround(String servers, Runnable outage) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "metadata.recovery.strategy", "none"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "a coat")).get();
            outage.run();
            producer.send(new ProducerRecord<>("orders", "a hat")).get();
        }
    }
}
