package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateRequest.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateRequest.ReadStateData;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateResponse;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateResponse.PartitionResult;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateResponse.ReadStateResult;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** ReadShareGroupState: a leader takes over a share-partition. */
final class ReadCall extends StateCall<ReadShareGroupStateRequest, ReadShareGroupStateResponse> {

    ReadCall() {
        super(ApiKey.READ_SHARE_GROUP_STATE, ReadShareGroupStateRequest.TYPE, ReadShareGroupStateResponse.TYPE);
    }

    @Override
    ReadShareGroupStateRequest request(SharePartitionKey key, ShareState asked) {
        PartitionData partition = new PartitionData().partition(key.partition()).leaderEpoch(asked.leaderEpoch());
        return new ReadShareGroupStateRequest()
                .groupId(key.groupId())
                .topics(List.of(new ReadStateData().topicId(key.topicId()).partitions(List.of(partition))));
    }

    @Override
    public Parts parts(ReadShareGroupStateRequest request) {
        return partsOf(
                request.groupId(),
                request.topics(),
                ReadStateData::topicId,
                ReadStateData::partitions,
                asked -> Map.entry(asked.partition(), ShareState.ofLeader(asked.leaderEpoch())));
    }

    @Override
    void carryOut(ShareStateShard shard, SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer) {
        shard.read(key, asked, answer);
    }

    @Override
    public ReadShareGroupStateResponse response(Map<SharePartitionKey, StateAnswer> answers, List<Uuid> emptyTopics) {
        return new ReadShareGroupStateResponse()
                .results(SharePartitionKey.byTopic(
                        emptyTopics,
                        answers,
                        ReadCall::result,
                        (topicId, partitions) ->
                                new ReadStateResult().topicId(topicId).partitions(partitions)));
    }

    private static PartitionResult result(SharePartitionKey key, StateAnswer answer) {
        return new PartitionResult()
                .partition(key.partition())
                .errorCode(answer.errorCode())
                .errorMessage(answer.error().message())
                .stateEpoch(answer.state().stateEpoch())
                .startOffset(answer.state().startOffset())
                .stateBatches(answer.state().batches().stream()
                        .map(batch -> new ReadShareGroupStateResponse.StateBatch()
                                .firstOffset(batch.firstOffset())
                                .lastOffset(batch.lastOffset())
                                .deliveryState(batch.state())
                                .deliveryCount(batch.deliveryCount()))
                        .toList());
    }

    @Override
    StateAnswer answerIn(ReadShareGroupStateResponse response) {
        PartitionResult result = response.results().get(0).partitions().get(0);
        return StateAnswer.read(
                result.errorCode(),
                result.errorMessage(),
                new ShareState(
                        result.stateEpoch(),
                        ShareState.UNSET,
                        result.startOffset(),
                        ShareState.UNSET,
                        result.stateBatches().stream()
                                .map(batch -> new StateBatch(
                                        batch.firstOffset(),
                                        batch.lastOffset(),
                                        batch.deliveryState(),
                                        batch.deliveryCount()))
                                .toList()));
    }
}
