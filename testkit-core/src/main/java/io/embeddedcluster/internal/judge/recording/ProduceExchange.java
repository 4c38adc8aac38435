package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.SentBatch;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.server.Exchange;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records the batches of a Produce request: if the leader appends them, and what the producer is told. */
final class ProduceExchange implements Exchange {

    private final Arrival arrival;
    private final List<Produced> batches = new ArrayList<>();

    ProduceExchange(Arrival arrival, ProduceRequest request) {
        this.arrival = arrival;
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData data : topic.partitionData()) {
                PartitionId partition = arrival.partition(topic.name(), topic.topicId(), data.index());
                batchOf(data.records())
                        .ifPresent(batch -> batches.add(new Produced(
                                arrival.call(),
                                partition,
                                batch,
                                request.acks(),
                                Produced.NOT_APPENDED,
                                RecordBatch.NO_LEADER_EPOCH)));
            }
        }
        arrival.begin(batches);
    }

    /** The broker refuses malformed bytes, and its journal says why. */
    private static Optional<SentBatch> batchOf(@Nullable Records records) {
        return Optional.ofNullable(Records.bytesOf(records))
                .map(RecordBatch::new)
                .filter(batch -> batch.sizeBytes() >= RecordBatch.HEADER_BYTES && batch.magic() == RecordBatch.MAGIC)
                .map(SentBatch::of);
    }

    /** If a request has several batches for a partition, the broker appends the last one. A fault can make it append a batch twice. */
    @Override
    public void appended(TopicPartition partition, long baseOffset, int leaderEpoch) {
        for (int i = batches.size() - 1; i >= 0; i--) {
            Produced batch = batches.get(i);
            if (batch.partition().partition() == partition.partition()
                    && batch.partition().topic().equals(partition.topic())) {
                Produced appended = batch.appendedAt(baseOffset, leaderEpoch);
                if (batch.offset() == Produced.NOT_APPENDED) {
                    batches.set(i, appended);
                } else {
                    batches.add(appended);
                }
                break;
            }
        }
        arrival.recording().update(arrival.call().sender(), batches);
    }

    @Override
    public void answered(WireMessage response) {
        long micros = arrival.recording().tick();
        Map<PartitionId, Short> errors = new HashMap<>();
        for (ProduceResponse.TopicProduceResponse topic : ((ProduceResponse) response).responses()) {
            topic.partitionResponses()
                    .forEach(answer -> errors.put(
                            arrival.partition(topic.name(), topic.topicId(), answer.index()), answer.errorCode()));
        }
        batches.replaceAll(batch -> batch.answered(micros, Objects.requireNonNull(errors.get(batch.partition()))));
        arrival.end(batches);
    }
}
