package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateRequest.InitializeStateData;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateRequest.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateResponse;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateResponse.InitializeStateResult;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateResponse.PartitionResult;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** InitializeShareGroupState: the group coordinator creates or resets a share-partition. */
final class InitializeCall extends StateCall<InitializeShareGroupStateRequest, InitializeShareGroupStateResponse> {

    InitializeCall() {
        super(
                ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                InitializeShareGroupStateRequest.TYPE,
                InitializeShareGroupStateResponse.TYPE);
    }

    @Override
    InitializeShareGroupStateRequest request(SharePartitionKey key, ShareState asked) {
        PartitionData partition = new PartitionData()
                .partition(key.partition())
                .stateEpoch(asked.stateEpoch())
                .startOffset(asked.startOffset());
        return new InitializeShareGroupStateRequest()
                .groupId(key.groupId())
                .topics(List.of(new InitializeStateData().topicId(key.topicId()).partitions(List.of(partition))));
    }

    @Override
    public Parts parts(InitializeShareGroupStateRequest request) {
        return partsOf(
                request.groupId(),
                request.topics(),
                InitializeStateData::topicId,
                InitializeStateData::partitions,
                asked -> Map.entry(asked.partition(), ShareState.initial(asked.stateEpoch(), asked.startOffset())));
    }

    @Override
    void carryOut(ShareStateShard shard, SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer) {
        shard.initialize(key, asked, answer);
    }

    @Override
    public InitializeShareGroupStateResponse response(
            Map<SharePartitionKey, StateAnswer> answers, List<Uuid> emptyTopics) {
        return new InitializeShareGroupStateResponse()
                .results(SharePartitionKey.byTopic(
                        emptyTopics,
                        answers,
                        InitializeCall::result,
                        (topicId, partitions) ->
                                new InitializeStateResult().topicId(topicId).partitions(partitions)));
    }

    private static PartitionResult result(SharePartitionKey key, StateAnswer answer) {
        return new PartitionResult()
                .partition(key.partition())
                .errorCode(answer.errorCode())
                .errorMessage(answer.error().message());
    }

    @Override
    StateAnswer answerIn(InitializeShareGroupStateResponse response) {
        PartitionResult result = response.results().get(0).partitions().get(0);
        return StateAnswer.read(result.errorCode(), result.errorMessage(), ShareState.EMPTY);
    }
}
