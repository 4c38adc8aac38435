package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.KeyValueStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs an unmodified Kafka Streams application: two instances with standby replicas and exactly-once processing. It uses consumer groups,
 * transactions and many administrative requests at the same time.
 */
@Timeout(120)
class KafkaStreamsTest {

    private static final int WORDS = 200;
    private static final int DIFFERENT = 4;

    @TempDir
    Path state;

    @Test
    void countsExactlyOnceWhileTheCoordinatorOfItsGroupIsKilled() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .quorum(1)
                .topic("words", 3)
                .topic("counts", 3)
                .start()) {
            List<KafkaStreams> instances = new ArrayList<>();
            try {
                for (int i = 0; i < 2; i++) {
                    KafkaStreams instance = new KafkaStreams(wordCount(), properties(cluster, "instance-" + i));
                    instances.add(instance);
                    instance.start();
                }
                cluster.await().group("word-count").hasMembers(2);
                say(cluster, 0, WORDS / 2);
                Broker coordinator = cluster.coordinatorOf("word-count");

                coordinator.kill();
                say(cluster, WORDS / 2, WORDS);

                List<ConsumerRecord<String, Long>> counts = read(cluster, WORDS);
                Map<String, Long> last = new TreeMap<>();
                counts.forEach(count -> last.merge(count.key(), count.value(), Math::max));
                assertThat(counts).hasSize(WORDS); // one count for each word; a repeated word would add one more
                assertThat(last)
                        .hasSize(DIFFERENT)
                        .allSatisfy((word, count) -> assertThat(count).isEqualTo(WORDS / DIFFERENT));
            } finally {
                instances.forEach(instance -> instance.close(Duration.ofSeconds(10)));
            }
        }
    }

    private static Topology wordCount() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, word) -> word, Grouped.with("by-word", Serdes.String(), Serdes.String()))
                .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("counts-by-word")
                        .withKeySerde(Serdes.String())
                        .withValueSerde(Serdes.Long()))
                .toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    private Properties properties(Cluster cluster, String instance) {
        Properties properties = new Properties();
        properties.putAll(Map.of(
                "application.id",
                "word-count",
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "state.dir",
                state.resolve(instance).toString(),
                "processing.guarantee",
                "exactly_once_v2",
                "commit.interval.ms",
                100,
                "statestore.cache.max.bytes",
                0,
                "num.standby.replicas",
                1,
                "replication.factor",
                3));
        return properties;
    }

    private static void say(Cluster cluster, int from, int to) {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (int i = from; i < to; i++) {
                producer.send(new ProducerRecord<>("words", "key-" + i, "word-" + i % DIFFERENT));
            }
        }
    }

    /** Returns the counts when this many have arrived, together with any that arrive shortly afterwards. */
    private static List<ConsumerRecord<String, Long>> read(Cluster cluster, int count) {
        List<ConsumerRecord<String, Long>> counts = new ArrayList<>();
        Properties properties = cluster.clientProperties();
        properties.putAll(
                Map.of("group.id", "reader", "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
        try (KafkaConsumer<String, Long> consumer =
                new KafkaConsumer<>(properties, new StringDeserializer(), new LongDeserializer())) {
            consumer.subscribe(List.of("counts"));
            while (counts.size() < count) {
                consumer.poll(Duration.ofMillis(200)).forEach(counts::add);
            }
            consumer.poll(Duration.ofMillis(500)).forEach(counts::add);
        }
        return counts;
    }
}
