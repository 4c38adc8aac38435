package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.WriteShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.WriteShareGroupStateRequest.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.WriteShareGroupStateRequest.WriteStateData;
import io.embeddedcluster.internal.kafka.wire.message.WriteShareGroupStateResponse;
import io.embeddedcluster.internal.kafka.wire.message.WriteShareGroupStateResponse.PartitionResult;
import io.embeddedcluster.internal.kafka.wire.message.WriteShareGroupStateResponse.WriteStateResult;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** WriteShareGroupState: a leader stores new states of records. Version 1 has the number of final records. */
final class WriteCall extends StateCall<WriteShareGroupStateRequest, WriteShareGroupStateResponse> {

    WriteCall() {
        super(ApiKey.WRITE_SHARE_GROUP_STATE, WriteShareGroupStateRequest.TYPE, WriteShareGroupStateResponse.TYPE);
    }

    @Override
    WriteShareGroupStateRequest request(SharePartitionKey key, ShareState asked) {
        PartitionData partition = new PartitionData()
                .partition(key.partition())
                .stateEpoch(asked.stateEpoch())
                .leaderEpoch(asked.leaderEpoch())
                .startOffset(asked.startOffset())
                .deliveryCompleteCount(asked.completeCount())
                .stateBatches(asked.batches().stream()
                        .map(batch -> new WriteShareGroupStateRequest.StateBatch()
                                .firstOffset(batch.firstOffset())
                                .lastOffset(batch.lastOffset())
                                .deliveryState(batch.state())
                                .deliveryCount(batch.deliveryCount()))
                        .toList());
        return new WriteShareGroupStateRequest()
                .groupId(key.groupId())
                .topics(List.of(new WriteStateData().topicId(key.topicId()).partitions(List.of(partition))));
    }

    @Override
    public Parts parts(WriteShareGroupStateRequest request) {
        return partsOf(
                request.groupId(),
                request.topics(),
                WriteStateData::topicId,
                WriteStateData::partitions,
                asked -> Map.entry(
                        asked.partition(),
                        new ShareState(
                                asked.stateEpoch(),
                                asked.leaderEpoch(),
                                asked.startOffset(),
                                asked.deliveryCompleteCount(),
                                asked.stateBatches().stream()
                                        .map(batch -> new StateBatch(
                                                batch.firstOffset(),
                                                batch.lastOffset(),
                                                batch.deliveryState(),
                                                batch.deliveryCount()))
                                        .toList())));
    }

    @Override
    void carryOut(ShareStateShard shard, SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer) {
        shard.write(key, asked, answer);
    }

    @Override
    public WriteShareGroupStateResponse response(Map<SharePartitionKey, StateAnswer> answers, List<Uuid> emptyTopics) {
        return new WriteShareGroupStateResponse()
                .results(SharePartitionKey.byTopic(
                        emptyTopics,
                        answers,
                        WriteCall::result,
                        (topicId, partitions) ->
                                new WriteStateResult().topicId(topicId).partitions(partitions)));
    }

    private static PartitionResult result(SharePartitionKey key, StateAnswer answer) {
        return new PartitionResult()
                .partition(key.partition())
                .errorCode(answer.errorCode())
                .errorMessage(answer.error().message());
    }

    @Override
    StateAnswer answerIn(WriteShareGroupStateResponse response) {
        PartitionResult result = response.results().get(0).partitions().get(0);
        return StateAnswer.read(result.errorCode(), result.errorMessage(), ShareState.EMPTY);
    }
}
