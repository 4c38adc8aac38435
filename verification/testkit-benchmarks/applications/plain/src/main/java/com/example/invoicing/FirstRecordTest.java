package com.example.invoicing;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A plain test. It prints the milliseconds from the start of its JVM to its first consumed record. */
@EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class FirstRecordTest {

    @Test
    void anOrderArrives(KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer)
            throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        consumer.assign(List.of(orders));
        consumer.seek(orders, 0);

        producer.send(new ProducerRecord<>("orders", "a coat")).get();
        while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) {
            // The first polls may only look for the leader.
        }

        long nowMillis = System.currentTimeMillis();
        long startMillis = ManagementFactory.getRuntimeMXBean().getStartTime();
        System.out.println("first record after ms: " + (nowMillis - startMillis));
    }
}
