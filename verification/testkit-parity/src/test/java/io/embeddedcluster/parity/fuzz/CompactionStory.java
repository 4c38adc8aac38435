package io.embeddedcluster.parity.fuzz;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Three real producers, two of them transactional, write random records to a compacted topic of one broker. The story records the content
 * of the log after each cleaning.
 *
 * <p>The log is cleaned once in each chapter, while no producer writes. A chapter fills one segment. A long record ends the previous
 * segment. The broker then cleans that segment when all its transactions have ended.
 */
final class CompactionStory implements AutoCloseable {

    private static final int CHAPTERS = 5;
    private static final int SEGMENT_BYTES = 30_000;
    private static final String LONG_VALUE = "x".repeat(SEGMENT_BYTES * 2 / 3);
    private static final String LONG_KEY = "long";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Dice dice;
    private final TopicPartition partition;
    private final Properties client = new Properties();
    private final LogReader log;
    private final KafkaConsumer<String, String> consumer;
    private final KafkaProducer<String, String> plain;
    private final List<Author> authors = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private long endOffset;
    private int valueCount;

    CompactionStory(long seed, String address) throws Exception {
        dice = new Dice(seed);
        partition = new TopicPartition("compacted-" + seed, 0);
        client.put("bootstrap.servers", address);
        client.put("key.serializer", StringSerializer.class);
        client.put("value.serializer", StringSerializer.class);
        client.put("key.deserializer", StringDeserializer.class);
        client.put("value.deserializer", StringDeserializer.class);
        client.put("isolation.level", "read_committed");
        // A batch ends only when the story flushes it.
        client.put("linger.ms", 60_000);
        client.put("batch.size", SEGMENT_BYTES);
        createTopic();
        log = new LogReader(address, partition);
        consumer = new KafkaConsumer<>(client);
        consumer.assign(List.of(partition));
        plain = new KafkaProducer<>(client);
        for (int i = 0; i < 2; i++) {
            authors.add(new Author("author-" + i + "-of-" + seed));
        }
    }

    private void createTopic() throws Exception {
        Map<String, String> configs = Map.of(
                "cleanup.policy",
                "compact",
                "internal.segment.bytes",
                Integer.toString(SEGMENT_BYTES),
                "min.cleanable.dirty.ratio",
                "0",
                "delete.retention.ms",
                dice.oneOf(List.of("0", "0", "86400000")));
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(partition.topic(), 1, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
    }

    /** Runs the story. For each chapter, returns the written records, and the content of the log at the end of the chapter. */
    List<String> tell() throws IOException {
        long previousLong = -1;
        for (int chapter = 0; chapter <= CHAPTERS; chapter++) {
            long nextLong = endOffset;
            write(plain, LONG_KEY, LONG_VALUE);
            for (Author author : authors) {
                author.end();
            }
            if (previousLong >= 0) {
                awaitCleaned(previousLong);
                findings.add("log " + log.from(0));
                findings.add("committed " + committedRecords());
            }
            write(plain, LONG_KEY, "short");
            previousLong = nextLong;
            for (int i = 3 + dice.below(10); i > 0; i--) {
                Author author = dice.oneOf(authors);
                if (dice.isOneIn(3)) {
                    writeSome(plain);
                } else if (author.isInTransaction && dice.isOneIn(2)) {
                    author.end();
                } else {
                    author.write();
                }
            }
        }
        return findings;
    }

    /** Waits until compaction has deleted the long record. The next long record is in the segment that is cleaned last. */
    private void awaitCleaned(long longOffset) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> log.from(longOffset).get(0), first -> !first.startsWith(longOffset + " "));
    }

    private void writeSome(KafkaProducer<String, String> producer) {
        int count = 1 + dice.below(3);
        for (int i = 0; i < count; i++) {
            String key = "key-" + dice.below(5);
            String value = dice.isOneIn(4) ? null : "value-" + valueCount++;
            producer.send(new ProducerRecord<>(partition.topic(), key, value));
            findings.add("write " + endOffset + " " + key + "=" + value);
            endOffset++;
        }
        producer.flush();
        log.awaitEnd(endOffset);
    }

    private void write(KafkaProducer<String, String> producer, String key, String value) {
        producer.send(new ProducerRecord<>(partition.topic(), key, value));
        producer.flush();
        endOffset++;
        log.awaitEnd(endOffset);
    }

    private List<String> committedRecords() {
        List<String> records = new ArrayList<>();
        consumer.seekToBeginning(List.of(partition));
        while (consumer.position(partition) < endOffset) {
            for (ConsumerRecord<String, String> record : consumer.poll(PATIENCE)) {
                records.add(record.offset() + " " + record.key());
            }
        }
        return records;
    }

    @Override
    public void close() throws IOException {
        authors.forEach(author -> author.producer.close());
        plain.close();
        consumer.close();
        log.close();
    }

    /** A producer that writes in transactions. */
    private final class Author {

        private final KafkaProducer<String, String> producer;
        private boolean isInTransaction;

        Author(String transactionalId) {
            Properties properties = new Properties();
            properties.putAll(client);
            properties.put("transactional.id", transactionalId);
            producer = new KafkaProducer<>(properties);
            producer.initTransactions();
        }

        void write() {
            if (!isInTransaction) {
                producer.beginTransaction();
                isInTransaction = true;
            }
            findings.add("author " + authors.indexOf(this));
            writeSome(producer);
        }

        /** Ends the transaction, and waits for its marker, because the broker writes the marker only after its answer. */
        void end() {
            if (!isInTransaction) {
                return;
            }
            boolean isCommit = !dice.isOneIn(3);
            findings.add("author " + authors.indexOf(this) + (isCommit ? " commits" : " aborts") + " at " + endOffset);
            if (isCommit) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
            isInTransaction = false;
            endOffset++;
            log.awaitEnd(endOffset);
        }
    }
}
