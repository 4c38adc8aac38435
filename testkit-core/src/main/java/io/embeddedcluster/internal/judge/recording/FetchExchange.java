package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.AbortedStart;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.server.Exchange;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse.PartitionData;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Records which records leave a broker for a consumer. A fetch without an answer has no effect, so it is not recorded. */
final class FetchExchange implements Exchange {

    private static final byte READ_COMMITTED = 1;

    private final Arrival arrival;
    private final boolean isReadCommitted;
    private final Positions positions;
    private final Map<PartitionId, Long> offsets = new LinkedHashMap<>();

    FetchExchange(Arrival arrival, FetchRequest request, Positions positions) {
        this.arrival = arrival;
        this.isReadCommitted = request.isolationLevel() == READ_COMMITTED;
        this.positions = positions;
    }

    @Override
    public void read(TopicPartition partition, long fetchOffset) {
        offsets.put(arrival.partition(partition), fetchOffset);
    }

    /** In a fetch session, a response leaves out the partitions without news. */
    @Override
    public void answered(WireMessage message) {
        FetchResponse response = (FetchResponse) message;
        if (response.errorCode() != ErrorCode.NONE.code()) {
            return;
        }
        Call call = arrival.answered(response.errorCode());
        Map<PartitionId, PartitionData> answers = new HashMap<>();
        response.responses()
                .forEach(topic -> topic.partitions()
                        .forEach(answer -> answers.put(
                                arrival.partition(topic.topic(), topic.topicId(), answer.partitionIndex()), answer)));
        offsets.forEach((partition, offset) -> fetched(
                        call, partition, offset, answers.getOrDefault(partition, new PartitionData()))
                .filter(positions::isNews)
                .ifPresent(arrival.recording()::add));
    }

    private Optional<Fetched> fetched(Call call, PartitionId partition, long offset, PartitionData answer) {
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            return Optional.empty();
        }
        Records records = Objects.requireNonNullElse(answer.records(), Records.NONE);
        if (records.sizeBytes() == 0) {
            return Optional.of(new Fetched(
                    call, partition, isReadCommitted, offset, offset, offset, RecordBatch.NO_LEADER_EPOCH, List.of()));
        }
        BatchHeaders headers = new BatchHeaders(records.parts());
        List<AbortedStart> aborted = Stream.ofNullable(answer.abortedTransactions())
                .flatMap(List::stream)
                .map(each -> new AbortedStart(each.producerId(), each.firstOffset()))
                .toList();
        return headers.last()
                .map(last -> new Fetched(
                        call,
                        partition,
                        isReadCommitted,
                        offset,
                        headers.firstOffset(),
                        last.lastOffset() + 1,
                        last.leaderEpoch(),
                        aborted));
    }
}
