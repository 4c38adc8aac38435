package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.controller.NewTopic;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.peer.LeaderRequests;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import io.embeddedcluster.internal.kafka.record.RecordHeader;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.PartitionProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.TopicProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes one record to the group's dead-letter topic for each record that a member has rejected, or that was delivered too often. As in
 * Kafka, a record is archived even if this fails. The journal has the reason.
 *
 * @param topicCreator starts to create a topic
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1191%3A+Dead-letter+queues+for+share+groups KIP-1191
 */
public record DeadLetterQueue(ShareContext context, LeaderRequests leaders, Consumer<NewTopic> topicCreator) {

    private static final String ENABLE = "errors.deadletterqueue.group.enable";

    /** More than the length, attributes, timestamp and offset of a record need, and the lengths of its other parts. */
    private static final int RECORD_OVERHEAD_BYTES = 64;

    private static final Duration CREATION_PAUSE = Duration.ofMillis(50);
    private static final int CREATION_ATTEMPTS = 300;
    private static final int PRODUCE_TIMEOUT_MILLIS = 3_000;

    boolean isUsedBy(String groupId) {
        return context.config().intValue("share.version") >= 2
                && !topicOf(groupId).isEmpty();
    }

    private String topicOf(String groupId) {
        return context.configOf(groupId).stringValue("errors.deadletterqueue.topic.name");
    }

    /** Runs the task later, when the dead letters are written or have failed. */
    void send(PartitionSource source, SharePartitionView.Range range, boolean isExhausted, Runnable done) {
        String cause = isExhausted ? "Offset delivery count exceeded the threshold." : "Offset rejected by client.";
        context.host().execute(() -> new Letters(source, range, cause, done).begin(CREATION_ATTEMPTS));
    }

    /** The dead letters for one range of records. */
    private final class Letters {

        private final PartitionSource source;
        private final SharePartitionView.Range range;
        private final String cause;
        private final Runnable done;
        private final String name;
        private long nextOffset;

        Letters(PartitionSource source, SharePartitionView.Range range, String cause, Runnable done) {
            this.source = source;
            this.range = range;
            this.cause = cause;
            this.done = done;
            name = topicOf(source.key().groupId());
            nextOffset = range.firstOffset();
        }

        void begin(int attemptsLeft) {
            String prefix = context.config().stringValue("errors.deadletterqueue.topic.name.prefix");
            TopicImage topic = context.image().get().topic(name).orElse(null);
            if (name.isEmpty() || !name.startsWith(prefix)) {
                fail("the name does not begin with " + prefix);
            } else if (topic != null) {
                TopicConfig config = TopicConfig.of(topic.config(), context.config());
                if (config.booleanValue(ENABLE)) {
                    produce(topic, config.maxMessageBytes());
                } else {
                    fail("the topic lacks " + ENABLE + "=true");
                }
            } else if (attemptsLeft > 0
                    && context.config().booleanValue("errors.deadletterqueue.auto.create.topics.enable")) {
                topicCreator.accept(new NewTopic(
                        name,
                        NewTopic.DEFAULT,
                        NewTopic.DEFAULT,
                        List.of(),
                        List.of(
                                new NewTopic.Setting(ENABLE, "true"),
                                new NewTopic.Setting("message.timestamp.type", "CreateTime"))));
                context.host().timers().schedule(CREATION_PAUSE, () -> begin(attemptsLeft - 1));
            } else {
                fail("the topic does not exist");
            }
        }

        private void produce(TopicImage topic, int maxBytes) {
            if (nextOffset > range.lastOffset()) {
                done.run();
                return;
            }
            TopicPartition target = new TopicPartition(
                    name, source.partition().partition() % topic.partitions().size());
            RecordBatch batch = nextBatch(maxBytes);
            ProduceRequest request = new ProduceRequest()
                    .acks((short) -1)
                    .timeoutMs(PRODUCE_TIMEOUT_MILLIS)
                    .topicData(List.of(new TopicProduceData()
                            .topicId(topic.topicId())
                            .partitionData(List.of(new PartitionProduceData()
                                    .index(target.partition())
                                    .records(Records.of(batch.bytes()))))));
            leaders.ask(
                    new LeaderRequests.Question<>(
                            () -> Optional.of(target),
                            ApiKey.PRODUCE,
                            request,
                            ProduceResponse.TYPE,
                            response -> errorIn(response).isRetriable()),
                    response -> {
                        ErrorCode error = response.map(Letters::errorIn).orElse(ErrorCode.REQUEST_TIMED_OUT);
                        if (error == ErrorCode.NONE) {
                            nextOffset += batch.recordCount();
                            produce(topic, maxBytes);
                        } else {
                            fail(error.name());
                        }
                    });
        }

        private static ErrorCode errorIn(ProduceResponse response) {
            return ErrorCode.of(
                    response.responses().get(0).partitionResponses().get(0).errorCode());
        }

        private RecordBatch nextBatch(int maxBytes) {
            SortedMap<Long, LogRecord> originals = originals(maxBytes);
            long last = originals.isEmpty() ? range.lastOffset() : Math.min(range.lastOffset(), originals.lastKey());
            RecordBatchBuilder batch = new RecordBatchBuilder();
            long sizeBytes = RecordBatch.HEADER_BYTES;
            for (long offset = nextOffset; offset <= last; offset++) {
                LogRecord original = originals.get(offset);
                ByteBuffer key = original == null ? null : original.key();
                ByteBuffer value = original == null ? null : original.value();
                List<RecordHeader> headers = headers(offset);
                sizeBytes += RECORD_OVERHEAD_BYTES
                        + sizeOf(key)
                        + sizeOf(value)
                        + headers.stream()
                                .mapToInt(header -> header.key().length() + sizeOf(header.value()))
                                .sum();
                if (sizeBytes > maxBytes && offset > nextOffset) {
                    break;
                }
                batch.add(context.host().clock().wallMillis(), key, value, headers);
            }
            return batch.build();
        }

        /** Returns the next records by offset, if the group wants copies. A record that cannot be read gets a letter without a copy. */
        private SortedMap<Long, LogRecord> originals(int maxBytes) {
            TreeMap<Long, LogRecord> originals = new TreeMap<>();
            if (context.configOf(source.key().groupId()).booleanValue("errors.deadletterqueue.copy.record.enable")) {
                try {
                    for (RecordBatch batch :
                            PartitionSource.batchesOf(source.read(nextOffset, range.lastOffset() + 1, maxBytes))) {
                        batch.records().forEach(record -> originals.put(record.offset(), record));
                    }
                } catch (RecordFormatException e) {
                    journal("no copy: " + e.getMessage());
                }
            }
            originals.headMap(nextOffset).clear();
            return originals;
        }

        private List<RecordHeader> headers(long offset) {
            return List.of(
                    header("topic", source.partition().topic()),
                    header("partition", source.partition().partition()),
                    header("offset", offset),
                    header("group", source.key().groupId()),
                    header("delivery.count", range.deliveryCount()),
                    header("message", cause));
        }

        private static RecordHeader header(String name, Object value) {
            return new RecordHeader("__dlq.errors." + name, StandardCharsets.UTF_8.encode(value.toString()));
        }

        private static int sizeOf(@Nullable ByteBuffer bytes) {
            return bytes == null ? 0 : bytes.remaining();
        }

        private void fail(String reason) {
            journal(reason);
            done.run();
        }

        private void journal(String reason) {
            context.host()
                    .journal()
                    .record(
                            "dead-letter-failed",
                            "group=" + source.key().groupId() + " topicPartition=" + source.partition() + " offsets="
                                    + nextOffset + ".." + range.lastOffset() + " topic=" + name + " reason=" + reason);
        }
    }
}
