package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka's own clients, with their default settings. */
final class KafkaClients {

    /** The topic for rows that need only one topic. */
    static final String TOPIC = "orders";

    private KafkaClients() {}

    static Admin admin(Servers servers) {
        return Admin.create(servers.clientSettings());
    }

    static KafkaProducer<byte[], byte[]> producer(Servers servers, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(servers.clientSettings());
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Sends records of 100 bytes to {@link #TOPIC}. Waits for each acknowledgement before it sends the next record. */
    static void sendOneByOne(KafkaProducer<byte[], byte[]> producer, int records) throws Exception {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>(TOPIC, new byte[100])).get();
        }
    }

    /** {@return a consumer that reads from the beginning} */
    static KafkaConsumer<byte[], byte[]> consumer(Servers servers, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(servers.clientSettings());
        all.put("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** {@return a consumer that reads these partitions from the beginning, without a group} */
    static KafkaConsumer<byte[], byte[]> consumer(Servers servers, List<TopicPartition> partitions) {
        KafkaConsumer<byte[], byte[]> consumer = consumer(servers, Map.of());
        consumer.assign(partitions);
        return consumer;
    }

    static TopicDescription describe(Admin admin, String topic) throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next();
    }

    /** Waits until every replica of the topic is in sync. */
    static void awaitInSync(Admin admin, String topic) throws Exception {
        Waiting.until(
                "all replicas of " + topic + " are in sync",
                Duration.ofMinutes(2),
                () -> describe(admin, topic).partitions().stream()
                        .allMatch(partition -> partition.leader() != null
                                && partition.isr().size()
                                        == partition.replicas().size()));
    }
}
