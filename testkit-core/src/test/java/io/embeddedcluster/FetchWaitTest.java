package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A consumer asks for more data at once than one segment has. */
@Timeout(60)
class FetchWaitTest {

    private static final int RECORD_BYTES = 100_000;
    private static final int RECORD_COUNT = 40;
    private static final int RECORDS_OF_A_SEGMENT = 4;

    /** A fetch that waits does not end within this test. */
    private static final String FOR_EVER_MILLIS = String.valueOf(Integer.MAX_VALUE);

    @Test
    void aFetchWaitsForMoreOnlyInTheLastSegment() {
        TopicSpec topic = TopicSpec.of("orders", 1, 1)
                .withConfig("internal.segment.bytes", String.valueOf(RECORDS_OF_A_SEGMENT * RECORD_BYTES + 1_000));
        try (Cluster cluster = Cluster.builder().brokers(1).topic(topic).start()) {
            produce(cluster);
            Properties properties = cluster.clientProperties();
            properties.setProperty("fetch.min.bytes", String.valueOf(100 * RECORD_BYTES));
            properties.setProperty("fetch.max.wait.ms", FOR_EVER_MILLIS);
            properties.setProperty("request.timeout.ms", FOR_EVER_MILLIS);
            try (KafkaConsumer<byte[], byte[]> consumer =
                    new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                List<TopicPartition> partitions = List.of(new TopicPartition("orders", 0));
                consumer.assign(partitions);
                consumer.seekToBeginning(partitions);
                int count = 0;
                while (count < RECORD_COUNT - RECORDS_OF_A_SEGMENT) {
                    count += consumer.poll(Duration.ofSeconds(1)).count();
                }
                // The consumer has read nine segments at once, and now waits in the tenth.
                assertThat(count + consumer.poll(Duration.ofMillis(100)).count())
                        .isEqualTo(RECORD_COUNT - RECORDS_OF_A_SEGMENT);
            }
        }
    }

    private static void produce(Cluster cluster) {
        Properties properties = cluster.clientProperties();
        properties.setProperty("batch.size", "0");
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORD_COUNT; i++) {
                producer.send(new ProducerRecord<>("orders", new byte[RECORD_BYTES]));
            }
        }
    }
}
