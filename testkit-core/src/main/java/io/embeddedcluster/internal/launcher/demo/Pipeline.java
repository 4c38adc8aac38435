package io.embeddedcluster.internal.launcher.demo;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Copies one topic to another until it is stopped. Each transaction contains the copies and the offsets of the originals. */
final class Pipeline implements Callable<Void> {

    static final String GROUP = "demo-pipeline";

    private static final Duration POLL = Duration.ofMillis(100);

    private final String from;
    private final String to;
    private final Properties consumerProperties = new Properties();
    private final Properties producerProperties = new Properties();
    private volatile boolean stopped;

    Pipeline(String from, String to, Properties clientProperties) {
        this.from = from;
        this.to = to;
        consumerProperties.putAll(clientProperties);
        consumerProperties.setProperty("group.id", GROUP);
        consumerProperties.setProperty("auto.offset.reset", "earliest");
        consumerProperties.setProperty("enable.auto.commit", "false");
        producerProperties.putAll(clientProperties);
        producerProperties.setProperty("transactional.id", GROUP);
    }

    void stop() {
        stopped = true;
    }

    @Override
    public Void call() {
        try (KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(consumerProperties, new StringDeserializer(), new StringDeserializer());
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(producerProperties, new StringSerializer(), new StringSerializer())) {
            consumer.subscribe(List.of(from));
            producer.initTransactions();
            while (!stopped) {
                ConsumerRecords<String, String> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    copy(records, consumer, producer);
                }
            }
        }
        return null;
    }

    private void copy(
            ConsumerRecords<String, String> records,
            KafkaConsumer<String, String> consumer,
            KafkaProducer<String, String> producer) {
        Map<TopicPartition, OffsetAndMetadata> read = new HashMap<>();
        producer.beginTransaction();
        try {
            for (ConsumerRecord<String, String> record : records) {
                producer.send(new ProducerRecord<>(to, record.partition(), record.key(), record.value()));
                read.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
            }
            producer.sendOffsetsToTransaction(read, consumer.groupMetadata());
            producer.commitTransaction();
        } catch (KafkaException e) {
            producer.abortTransaction(); // throws if the producer cannot continue
            goBack(consumer);
        }
    }

    /** Returns to the last committed offsets, so that the records are read again. */
    private static void goBack(KafkaConsumer<String, String> consumer) {
        consumer.committed(consumer.assignment()).forEach((partition, committed) -> {
            if (committed == null) {
                consumer.seekToBeginning(List.of(partition));
            } else {
                consumer.seek(partition, committed);
            }
        });
    }
}
