package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.LongStream;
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

/** An unmodified Kafka Streams application that counts words exactly once, with a writer of words and a reader of counts. */
final class WordCount implements AutoCloseable {
    static final String GROUP = "word-count";
    static final String STORE = "counts-by-word";
    static final int DIFFERENT_WORDS = 4;

    private final Cluster cluster;
    private final Path state;
    private final List<KafkaStreams> instances = new ArrayList<>();
    private final KafkaConsumer<String, Long> reader;
    private final Map<String, List<Long>> counts = new TreeMap<>();
    private int saidCount;

    /** The cluster must have the topics {@code words} and {@code counts}. */
    WordCount(Cluster cluster, Path state) {
        this.cluster = cluster;
        this.state = state;
        Properties properties = cluster.clientProperties();
        properties.putAll(
                Map.of("group.id", "reader", "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
        reader = new KafkaConsumer<>(properties, new StringDeserializer(), new LongDeserializer());
        reader.subscribe(List.of("counts"));
    }

    /** Starts one more instance, with these configs beside the common configs. */
    KafkaStreams start(Map<?, ?> configs) {
        Properties properties = new Properties();
        properties.put("application.id", GROUP);
        properties.put("bootstrap.servers", cluster.bootstrapServers());
        properties.put(
                "state.dir", state.resolve("instance-" + instances.size()).toString());
        properties.put("processing.guarantee", "exactly_once_v2");
        properties.put("commit.interval.ms", 100);
        properties.put("statestore.cache.max.bytes", 0);
        properties.put("replication.factor", cluster.brokers().size());
        properties.putAll(configs);
        KafkaStreams instance = new KafkaStreams(topology(), properties);
        instances.add(instance);
        instance.start();
        return instance;
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, word) -> word, Grouped.with("by-word", Serdes.String(), Serdes.String()))
                .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as(STORE)
                        .withKeySerde(Serdes.String())
                        .withValueSerde(Serdes.Long()))
                .toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    /** Writes each word this many times. */
    void say(int times) {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < times * DIFFERENT_WORDS; i++) {
                producer.send(new ProducerRecord<>("words", "key-" + i, "word-" + i % DIFFERENT_WORDS));
            }
        }
        saidCount += times;
    }

    /** Waits until there are as many counts as words. Each word must have the counts 1, 2, 3 and so on, without gaps or repetitions. */
    void awaitExactCounts() {
        cluster.await()
                .atMost(Duration.ofSeconds(60))
                .until("all words are counted", () -> read(Duration.ofMillis(100)) >= saidCount * DIFFERENT_WORDS);
        assertCountsAreExact();
    }

    /** Stops all instances, and checks that they have not counted a word again in the end. */
    void stopAndCheck() {
        instances.forEach(instance -> instance.close(Duration.ofSeconds(10)));
        reader.endOffsets(reader.assignment())
                .forEach((partition, end) -> cluster.await().until("all counts are read", () -> {
                    read(Duration.ofMillis(10));
                    return reader.position(partition) >= end;
                }));
        assertCountsAreExact();
    }

    private void assertCountsAreExact() {
        List<Long> expected = LongStream.rangeClosed(1, saidCount).boxed().toList();
        assertThat(counts)
                .hasSize(DIFFERENT_WORDS)
                .allSatisfy((word, ofWord) -> assertThat(ofWord).as(word).isEqualTo(expected));
    }

    private int read(Duration limit) {
        reader.poll(limit)
                .forEach(count -> counts.computeIfAbsent(count.key(), word -> new ArrayList<>())
                        .add(count.value()));
        return counts.values().stream().mapToInt(List::size).sum();
    }

    @Override
    public void close() {
        instances.forEach(instance -> instance.close(Duration.ofSeconds(10)));
        reader.close();
    }
}
