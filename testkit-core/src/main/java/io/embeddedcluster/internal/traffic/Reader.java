package io.embeddedcluster.internal.traffic;

import io.embeddedcluster.internal.engine.Engine;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Reads the records of a traffic on its own thread. With a {@code group.id}, the consumer subscribes and commits as an application does.
 *
 * <p>Threading: any thread.
 */
public final class Reader implements AutoCloseable {

    /**
     * The topic to read.
     *
     * @param startOffsets the offset of each partition at which the consumer begins
     * @param partitionCount the present number of partitions, for a consumer without a group
     */
    public record Source(String topic, Map<Integer, Long> startOffsets, IntSupplier partitionCount) {}

    private static final Duration POLL = Duration.ofMillis(100);

    /** The time in which a member can leave its group. */
    private static final Duration LEAVING = Duration.ofSeconds(1);

    private final Source source;
    private final Ledger ledger;
    private final boolean hasGroup;
    private final boolean commitsByHand;
    private final KafkaConsumer<String, String> consumer;
    private final Map<Integer, Long> unusedStarts;
    private final Map<Integer, Long> positions = new ConcurrentHashMap<>();
    private final ClientThread thread;

    /**
     * Creates the consumer.
     *
     * @throws IllegalArgumentException if the client refuses a config
     */
    public Reader(Source source, Map<String, Object> configs, Ledger ledger, Engine engine) {
        this.source = source;
        this.ledger = ledger;
        this.hasGroup = configs.get("group.id") != null;
        this.commitsByHand = hasGroup
                && String.valueOf(configs.get("enable.auto.commit")).strip().equalsIgnoreCase("false");
        this.unusedStarts = new HashMap<>(source.startOffsets());
        try {
            this.consumer = new KafkaConsumer<>(configs);
        } catch (KafkaException refusal) {
            throw ClientThread.refused("consumerConfig", refusal);
        }
        this.thread = new ClientThread(ledger.numbering().name() + "-reader", engine, this::poll, this::closeClient);
    }

    /** Begins to read. */
    public void start() {
        thread.start();
    }

    private void poll() {
        if (hasGroup) {
            subscribeOnce();
        } else {
            assignAll();
        }
        ConsumerRecords<String, String> records = consumer.poll(POLL);
        for (ConsumerRecord<String, String> record : records) {
            ledger.read(record.value(), new Position(record.partition(), record.offset()));
        }
        if (commitsByHand && !records.isEmpty()) {
            consumer.commitAsync((offsets, failure) -> {}); // the next commit replaces a failed commit
        }
        consumer.assignment().forEach(this::notePosition);
    }

    private void subscribeOnce() {
        if (consumer.subscription().isEmpty()) {
            consumer.subscribe(List.of(source.topic()), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    partitions.forEach(Reader.this::seekOnce);
                }

                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
            });
        }
    }

    private void assignAll() {
        int assignedCount = consumer.assignment().size();
        int count = source.partitionCount().getAsInt();
        if (assignedCount < count) {
            List<TopicPartition> all = IntStream.range(0, count)
                    .mapToObj(partition -> new TopicPartition(source.topic(), partition))
                    .toList();
            consumer.assign(all);
            all.subList(assignedCount, count)
                    .forEach(added -> consumer.seek(added, unusedStarts.getOrDefault(added.partition(), 0L)));
        }
    }

    /** After a later rebalance, the committed offsets and {@code auto.offset.reset} decide. */
    private void seekOnce(TopicPartition partition) {
        Long start = unusedStarts.remove(partition.partition());
        if (start != null) {
            consumer.seek(partition, start);
        }
    }

    private void notePosition(TopicPartition partition) {
        try {
            positions.put(partition.partition(), consumer.position(partition, Duration.ZERO));
        } catch (TimeoutException unknownAtPresent) {
            positions.remove(partition.partition());
        }
    }

    /** {@return whether the consumer has read this offset or has skipped it} */
    public boolean isBeyond(Position position) {
        return positions.getOrDefault(position.partition(), 0L) > position.offset();
    }

    /** {@return the exception of the consumer that has ended the thread} */
    public Optional<RuntimeException> end() {
        return thread.failure();
    }

    @SuppressWarnings("deprecation") // clients before 4.1 lack the replacement
    private void closeClient() {
        consumer.close(hasGroup ? LEAVING : Duration.ZERO);
    }

    @Override
    public void close() {
        thread.stop(consumer::wakeup);
    }
}
