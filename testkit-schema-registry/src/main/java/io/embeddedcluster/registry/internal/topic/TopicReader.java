package io.embeddedcluster.registry.internal.topic;

import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest.FetchPartition;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest.FetchTopic;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.embeddedcluster.registry.internal.topic.Brokers.Leader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Reads each committed record of the registry's topic once. */
final class TopicReader {

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final int FETCH_BYTES = 8 << 20;

    private final Brokers brokers;
    private final Consumer<LogRecord> receiver;
    private long nextOffset;

    TopicReader(Brokers brokers, Consumer<LogRecord> receiver) {
        this.brokers = brokers;
        this.receiver = receiver;
    }

    /** Reads up to the end of the committed records. A new leader names this end only when it knows it (KIP-207). */
    void readToEnd(Leader leader, Runnable done, Runnable retry) {
        offset(
                leader,
                EARLIEST,
                retry,
                start -> offset(leader, LATEST, retry, end -> {
                    nextOffset = Math.max(nextOffset, start);
                    fetch(leader, end, done, retry);
                }));
    }

    private void offset(Leader leader, long which, Runnable retry, LongConsumer answer) {
        ListOffsetsRequest request = new ListOffsetsRequest()
                .replicaId(-1)
                .topics(List.of(new ListOffsetsTopic()
                        .name(Registry.TOPIC)
                        .partitions(List.of(new ListOffsetsPartition().timestamp(which)))));
        brokers.ask(
                leader.broker(),
                ApiKey.LIST_OFFSETS,
                request,
                ListOffsetsResponse.TYPE,
                response -> {
                    ListOffsetsPartitionResponse partition =
                            response.topics().get(0).partitions().get(0);
                    if (ErrorCode.of(partition.errorCode()) == ErrorCode.NONE) {
                        answer.accept(partition.offset());
                    } else {
                        brokers.later(retry);
                    }
                },
                retry);
    }

    private void fetch(Leader leader, long end, Runnable done, Runnable retry) {
        if (nextOffset >= end) {
            done.run();
            return;
        }
        FetchRequest request = new FetchRequest()
                .maxBytes(FETCH_BYTES)
                .topics(List.of(new FetchTopic()
                        .topicId(leader.topicId())
                        .partitions(List.of(
                                new FetchPartition().fetchOffset(nextOffset).partitionMaxBytes(FETCH_BYTES)))));
        brokers.ask(
                leader.broker(),
                ApiKey.FETCH,
                request,
                FetchResponse.TYPE,
                response -> {
                    long before = nextOffset;
                    response.responses().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .flatMap(partition -> Stream.ofNullable(Records.bytesOf(partition.records())))
                            .forEach(this::take);
                    if (nextOffset > before) {
                        fetch(leader, end, done, retry);
                    } else {
                        brokers.later(retry);
                    }
                },
                retry);
    }

    private void take(ByteBuffer bytes) {
        for (RecordBatch batch : intactBatches(bytes)) {
            batch.records().stream()
                    .filter(record -> !batch.isControl() && record.offset() >= nextOffset)
                    .forEach(receiver);
            nextOffset = Math.max(nextOffset, batch.lastOffset() + 1);
        }
    }

    private static List<RecordBatch> intactBatches(ByteBuffer bytes) {
        try {
            return RecordBatch.split(bytes).stream()
                    .takeWhile(RecordBatch::isIntact)
                    .toList();
        } catch (RecordFormatException damaged) {
            return List.of();
        }
    }
}
