package io.embeddedcluster.corpus.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka clients of texts, with the defaults of the library. */
public final class Clients {

    public static final Duration POLL = Duration.ofMillis(50);

    private Clients() {}

    private static Properties with(Properties addresses, String... settings) {
        Properties all = new Properties();
        all.putAll(addresses);
        Stream.of(settings).map(setting -> setting.split("=", 2)).forEach(setting -> all.put(setting[0], setting[1]));
        return all;
    }

    public static KafkaProducer<String, String> producer(Properties addresses, String... settings) {
        return new KafkaProducer<>(with(addresses, settings), new StringSerializer(), new StringSerializer());
    }

    /** {@return a member of the group {@code shipping} that commits by hand, and has not subscribed yet} */
    public static KafkaConsumer<String, String> member(Properties addresses, String... settings) {
        return member(addresses, new StringDeserializer(), settings);
    }

    /** {@return the same with another deserializer of values} */
    public static KafkaConsumer<String, String> member(
            Properties addresses, Deserializer<String> values, String... settings) {
        return new KafkaConsumer<>(
                with(
                        with(addresses, "group.id=shipping", "auto.offset.reset=earliest", "enable.auto.commit=false"),
                        settings),
                new StringDeserializer(),
                values);
    }

    /** {@return a member that reads the topic {@code orders}} */
    public static KafkaConsumer<String, String> ofOrders(Properties addresses, String... settings) {
        KafkaConsumer<String, String> consumer = member(addresses, settings);
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    /** Commits the position after some records. After a rebalance, the next owner of the partition gets them again. */
    public static void commit(KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records) {
        // tag::mistake[]
        try {
            if (!records.isEmpty()) {
                consumer.commitSync();
            }
        } catch (CommitFailedException | RebalanceInProgressException | TimeoutException notCommitted) {
            // The next poll joins again.
        }
        // end::mistake[]
    }

    /** Lets the consumer get these records again. */
    public static void rewind(KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records) {
        records.partitions()
                .forEach(partition -> consumer.seek(
                        partition, records.records(partition).get(0).offset()));
    }

    public static Map<TopicPartition, OffsetAndMetadata> offsetsAfter(ConsumerRecords<String, String> records) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        records.forEach(record -> offsets.put(
                new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1)));
        return offsets;
    }
}
