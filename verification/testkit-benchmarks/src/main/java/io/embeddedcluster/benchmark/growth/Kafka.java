package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A cluster of three brokers, and Kafka's own clients. The run closes them. */
record Kafka(Run run, Cluster cluster) {

    static final String TOPIC = "orders";
    static final Duration POLL = Duration.ofMillis(200);

    static ClusterBuilder builder() {
        return Cluster.builder().brokers(3).quorum(1);
    }

    static Kafka start(Run run, ClusterBuilder builder) {
        return new Kafka(run, run.own(builder.start()));
    }

    Admin admin() {
        return run.own(Admin.create(cluster.clientProperties()));
    }

    KafkaProducer<String, String> producer(Map<String, Object> own) {
        return run.own(new KafkaProducer<>(settings(own), new StringSerializer(), new StringSerializer()));
    }

    /** {@return a consumer that reads from the beginning} */
    KafkaConsumer<String, String> consumer(Map<String, Object> own) {
        Properties settings = settings(own);
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", false);
        settings.put("fetch.max.wait.ms", 50); // a consumer waits for its last fetch when it closes
        return run.own(new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));
    }

    Properties settings(Map<String, Object> own) {
        Properties settings = cluster.clientProperties();
        settings.putAll(own);
        return settings;
    }

    static ProducerRecord<String, String> order(int index) {
        return new ProducerRecord<>(TOPIC, "key-" + index / 2, "order-" + index);
    }

    /** Sends one record for each item of the input, in batches. */
    void produce(KafkaProducer<String, String> producer, IntFunction<ProducerRecord<String, String>> record)
            throws Exception {
        for (Future<RecordMetadata> sent : run.list(index -> producer.send(record.apply(index)))) {
            sent.get();
        }
    }

    /** Reads one record for each item of the input, as the member of a group. */
    void consume(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("group.id", "shipping");
        KafkaConsumer<String, String> consumer = consumer(settings);
        consumer.subscribe(Pattern.compile(TOPIC + ".*"));
        for (int read = 0; read < run.count; ) {
            read += consumer.poll(POLL).count();
            consumer.commitSync();
        }
    }
}
