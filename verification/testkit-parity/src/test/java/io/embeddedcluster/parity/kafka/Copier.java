package io.embeddedcluster.parity.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Copies numbers from one topic to another exactly once. It reads as a member of a group, and commits its offsets in the transaction of the
 * copies. It aborts its first transaction, and repeats this work.
 */
final class Copier implements AutoCloseable {

    private final String to;
    private final String protocol;
    private final String bootstrapServers;
    private final KafkaConsumer<Integer, Integer> consumer;
    private final KafkaProducer<Integer, Integer> producer;
    private final CompletableFuture<Void> copying;
    private final AtomicInteger copiedCount = new AtomicInteger();
    private volatile int goal = Integer.MAX_VALUE;

    private Copier(String bootstrapServers, String from, String to, String protocol) {
        this.bootstrapServers = bootstrapServers;
        this.to = to;
        this.protocol = protocol;
        this.consumer = member("copiers-" + protocol);
        this.producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers, "transactional.id", "copier-" + protocol),
                new IntegerSerializer(),
                new IntegerSerializer());
        producer.initTransactions();
        consumer.subscribe(List.of(from));
        await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return !consumer.assignment().isEmpty();
        });
        this.copying = CompletableFuture.runAsync(this::copy, task -> new Thread(task, "copier-" + protocol).start());
    }

    /**
     * Joins the group {@code copiers-} plus the name of the protocol, and starts to copy.
     *
     * @param from a topic that is still empty
     */
    static Copier start(String bootstrapServers, String from, String to, String protocol) {
        return new Copier(bootstrapServers, from, to, protocol);
    }

    private KafkaConsumer<Integer, Integer> member(String group) {
        return NumberedLoad.consumer(
                bootstrapServers,
                Map.of(
                        "group.id",
                        group,
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed"));
    }

    private void copy() {
        boolean rolledBack = false;
        while (copiedCount.get() < goal) {
            ConsumerRecords<Integer, Integer> numbers = poll();
            if (numbers.isEmpty()) {
                continue;
            }
            producer.beginTransaction();
            numbers.forEach(number ->
                    producer.send(new ProducerRecord<>(to, number.partition(), number.key(), number.value())));
            producer.sendOffsetsToTransaction(positions(), consumer.groupMetadata());
            if (rolledBack) {
                producer.commitTransaction();
                copiedCount.addAndGet(numbers.count());
            } else {
                producer.abortTransaction();
                rolledBack = true;
                consumer.seekToBeginning(consumer.assignment());
            }
        }
    }

    /**
     * The consumer of the new protocol has two threads with a race between them. If a leader changes while one thread returns records, the
     * other thread may have removed the position to validate it (observed: kafka-clients 4.2.2). Then the consumer has returned no records,
     * and continues at the same position.
     */
    private ConsumerRecords<Integer, Integer> poll() {
        try {
            return consumer.poll(Duration.ofMillis(100));
        } catch (IllegalStateException race) {
            if (String.valueOf(race.getMessage()).contains("without a valid current position")) {
                return ConsumerRecords.empty();
            }
            throw race;
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> positions() {
        Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
        consumer.assignment()
                .forEach(partition -> positions.put(partition, new OffsetAndMetadata(consumer.position(partition))));
        return positions;
    }

    /** Waits until the copier has committed a transaction. */
    void awaitCopies() {
        await().atMost(Duration.ofSeconds(60)).until(() -> copiedCount.get() > 0 || copying.isDone());
    }

    /** Waits until all numbers are copied, and reads the copies as a group. */
    void assertCopied(NumberedLoad load, Admin admin) throws Exception {
        goal = load.sentCount();
        copying.get(60, TimeUnit.SECONDS);
        String readers = "readers-" + protocol;
        try (KafkaConsumer<Integer, Integer> reader = member(readers)) {
            reader.subscribe(List.of(to));
            load.assertReadOnceInOrder(reader);
            reader.commitSync();

            Set<TopicPartition> partitions = reader.assignment();
            assertThat(admin.listConsumerGroupOffsets(readers)
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(reader.committed(partitions))
                    .hasSameSizeAs(partitions);
            assertThat(admin.describeConsumerGroups(List.of(readers))
                            .describedGroups()
                            .get(readers)
                            .get()
                            .members())
                    .singleElement()
                    .satisfies(member ->
                            assertThat(member.assignment().topicPartitions()).isEqualTo(partitions));
        }
        admin.deleteConsumerGroups(List.of(readers)).all().get();
    }

    @Override
    public void close() {
        goal = 0;
        copying.exceptionally(failure -> null).join();
        consumer.close();
        producer.close(Duration.ZERO);
    }
}
