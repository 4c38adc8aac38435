package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateSummaryRequest;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateSummaryRequest.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateSummaryRequest.ReadStateSummaryData;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateSummaryResponse;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateSummaryResponse.PartitionResult;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateSummaryResponse.ReadStateSummaryResult;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** ReadShareGroupStateSummary: the group coordinator reads a start offset. Version 1 has the number of final records. */
final class SummaryCall extends StateCall<ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse> {

    SummaryCall() {
        super(
                ApiKey.READ_SHARE_GROUP_STATE_SUMMARY,
                ReadShareGroupStateSummaryRequest.TYPE,
                ReadShareGroupStateSummaryResponse.TYPE);
    }

    @Override
    ReadShareGroupStateSummaryRequest request(SharePartitionKey key, ShareState asked) {
        PartitionData partition = new PartitionData().partition(key.partition());
        return new ReadShareGroupStateSummaryRequest()
                .groupId(key.groupId())
                .topics(List.of(
                        new ReadStateSummaryData().topicId(key.topicId()).partitions(List.of(partition))));
    }

    @Override
    public Parts parts(ReadShareGroupStateSummaryRequest request) {
        return partsOf(
                request.groupId(),
                request.topics(),
                ReadStateSummaryData::topicId,
                ReadStateSummaryData::partitions,
                asked -> Map.entry(asked.partition(), ShareState.EMPTY));
    }

    @Override
    void carryOut(ShareStateShard shard, SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer) {
        shard.summarize(key, answer);
    }

    @Override
    public ReadShareGroupStateSummaryResponse response(
            Map<SharePartitionKey, StateAnswer> answers, List<Uuid> emptyTopics) {
        return new ReadShareGroupStateSummaryResponse()
                .results(SharePartitionKey.byTopic(
                        emptyTopics,
                        answers,
                        SummaryCall::result,
                        (topicId, partitions) ->
                                new ReadStateSummaryResult().topicId(topicId).partitions(partitions)));
    }

    private static PartitionResult result(SharePartitionKey key, StateAnswer answer) {
        return new PartitionResult()
                .partition(key.partition())
                .errorCode(answer.errorCode())
                .errorMessage(answer.error().message())
                .stateEpoch(answer.state().stateEpoch())
                .leaderEpoch(answer.state().leaderEpoch())
                .startOffset(answer.state().startOffset())
                .deliveryCompleteCount(answer.state().completeCount());
    }

    @Override
    StateAnswer answerIn(ReadShareGroupStateSummaryResponse response) {
        PartitionResult result = response.results().get(0).partitions().get(0);
        return StateAnswer.read(
                result.errorCode(),
                result.errorMessage(),
                new ShareState(
                        result.stateEpoch(),
                        result.leaderEpoch(),
                        result.startOffset(),
                        result.deliveryCompleteCount(),
                        List.of()));
    }
}
