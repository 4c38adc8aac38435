package io.embeddedcluster.internal.engine.existing;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.admin.PartitionLeaders.Leadership;
import io.embeddedcluster.internal.engine.admin.Replicas;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import io.embeddedcluster.internal.engine.kafka.StoredBatch.Visibility;
import io.embeddedcluster.internal.engine.kafka.StoredRecord;
import io.embeddedcluster.internal.host.UnpausedTime;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads facts about replicas as a client does: the high watermark of the leader, and which replicas are in sync. Clients do not
 * learn the offsets of followers, and nothing about records above the high watermark.
 *
 * <p>Threading: any thread but an event loop.
 *
 * @param settings of the client
 */
record ClientReplicas(Map<String, String> settings) implements Replicas {

    private static final int UNKNOWN_PRODUCER = -1;
    private static final int UNKNOWN_EPOCH = -1;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    // Reference kafka#the-engine-existing: When `cluster.records(…)` reads a topic, it waits up to two seconds for a
    // transaction's commit or abort marker. Without a marker, it treats the transaction as open.
    /** A client cannot distinguish an open transaction from a committed transaction whose markers are on their way. */
    private static final Duration MARKER_LIMIT = Duration.ofSeconds(2);

    @Override
    public boolean canAnswer(int broker) {
        return true;
    }

    /** A replica that is in sync has all committed records. Nothing is known of the other replicas. */
    @Override
    public Optional<ReplicaPosition> position(
            int broker, TopicPartition partition, int leader, Optional<Leadership> leadership, boolean isInSync) {
        return leadership
                .filter(known -> isInSync)
                .map(known -> new ReplicaPosition(
                        0,
                        known.highWatermark(),
                        known.highWatermark(),
                        known.highWatermark(),
                        leader == broker ? OptionalInt.of(known.epoch()) : OptionalInt.empty()));
    }

    /** Reads the partition twice, because a consumer does not learn which records are aborted. */
    @Override
    public List<StoredBatch> records(int leader, TopicPartition partition, long end) {
        long stableEnd;
        Set<Long> visible;
        try (KafkaConsumer<byte[], byte[]> consumer = consumer("read_committed")) {
            stableEnd = Polling.ask(
                    "the transactions of " + partition + " have their markers",
                    MARKER_LIMIT,
                    () -> Math.min(end, consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L)),
                    stable -> stable == end);
            visible = read(consumer, partition, stableEnd).stream()
                    .map(ConsumerRecord::offset)
                    .collect(Collectors.toSet());
        }
        try (KafkaConsumer<byte[], byte[]> consumer = consumer("read_uncommitted")) {
            return read(consumer, partition, end).stream()
                    .map(record -> stored(record, stableEnd, visible))
                    .toList();
        }
    }

    private KafkaConsumer<byte[], byte[]> consumer(String isolation) {
        Map<String, Object> reader = new HashMap<>(settings);
        reader.put("enable.auto.commit", "false");
        reader.put("allow.auto.create.topics", "false");
        reader.put("isolation.level", isolation);
        reader.remove("group.id"); // the testkit must not join a group
        return new KafkaConsumer<>(reader, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(
            KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, long end) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        long deadline = UnpausedTime.nanos() + READ_LIMIT.toNanos();
        while (consumer.position(partition) < end) {
            if (UnpausedTime.nanos() - deadline > 0) {
                throw new EngineException(
                        "cannot read " + partition + " up to offset " + end + " within " + DurationText.of(READ_LIMIT));
            }
            consumer.poll(POLL).forEach(records::add);
        }
        return records.stream().filter(record -> record.offset() < end).toList();
    }

    private static StoredBatch stored(ConsumerRecord<byte[], byte[]> record, long stableEnd, Set<Long> visible) {
        Visibility ifStable = visible.contains(record.offset()) ? Visibility.VISIBLE : Visibility.ABORTED;
        StoredRecord stored = new StoredRecord(
                record.offset(),
                record.timestamp(),
                record.timestampType() == TimestampType.LOG_APPEND_TIME,
                record.leaderEpoch().orElse(UNKNOWN_EPOCH),
                UNKNOWN_PRODUCER,
                buffer(record.key()),
                buffer(record.value()),
                Arrays.stream(record.headers().toArray())
                        .map(header -> new StoredRecord.Header(header.key(), buffer(header.value())))
                        .toList());
        return StoredBatch.of(stored, record.offset() < stableEnd ? ifStable : Visibility.UNSTABLE);
    }

    private static @Nullable ByteBuffer buffer(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
