package io.embeddedcluster.registry.internal.topic;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.PartitionProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.TopicProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import io.embeddedcluster.registry.internal.topic.Brokers.Leader;
import java.util.List;
import java.util.function.Consumer;

/** An idempotent producer for the registry's topic, with one batch at a time. So a late copy of a batch never overwrites a later change. */
final class TopicWriter {

    private final Brokers brokers;
    private long producerId = RecordBatch.NO_PRODUCER_ID;
    private short epoch;
    private int sequence;

    TopicWriter(Brokers brokers) {
        this.brokers = brokers;
    }

    /** @param result gets no error if all replicas in sync have the records, or an error that no retry can cure */
    void write(Leader leader, RecordBatchBuilder records, Consumer<ErrorCode> result, Runnable retry) {
        if (producerId == RecordBatch.NO_PRODUCER_ID) {
            askForId(leader, () -> write(leader, records, result, retry), retry);
            return;
        }
        RecordBatch batch = records.producer(producerId, epoch, sequence).build();
        ProduceRequest request = new ProduceRequest()
                .acks((short) -1)
                .timeoutMs(Brokers.BROKER_TIMEOUT_MILLIS)
                .topicData(List.of(new TopicProduceData()
                        .topicId(leader.topicId())
                        .partitionData(List.of(new PartitionProduceData().records(Records.of(batch.bytes()))))));
        brokers.ask(
                leader.broker(),
                ApiKey.PRODUCE,
                request,
                ProduceResponse.TYPE,
                response -> {
                    ErrorCode error = ErrorCode.of(response.responses()
                            .get(0)
                            .partitionResponses()
                            .get(0)
                            .errorCode());
                    if (error == ErrorCode.NONE) {
                        sequence += batch.recordCount();
                        result.accept(error);
                    } else if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                            || error == ErrorCode.UNKNOWN_PRODUCER_ID) {
                        producerId = RecordBatch.NO_PRODUCER_ID; // The leader has lost earlier batches.
                        brokers.later(retry);
                    } else if (error.isRetriable()) {
                        brokers.later(retry);
                    } else {
                        result.accept(error);
                    }
                },
                retry);
    }

    private void askForId(Leader leader, Runnable done, Runnable retry) {
        InitProducerIdRequest request = new InitProducerIdRequest().transactionalId(null);
        brokers.ask(
                leader.broker(),
                ApiKey.INIT_PRODUCER_ID,
                request,
                InitProducerIdResponse.TYPE,
                response -> {
                    if (ErrorCode.of(response.errorCode()) == ErrorCode.NONE) {
                        producerId = response.producerId();
                        epoch = response.producerEpoch();
                        sequence = 0;
                        done.run();
                    } else {
                        brokers.later(retry);
                    }
                },
                retry);
    }
}
