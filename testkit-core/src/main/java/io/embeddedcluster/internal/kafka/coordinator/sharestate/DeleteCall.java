package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupStateRequest.DeleteStateData;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupStateRequest.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupStateResponse;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupStateResponse.DeleteStateResult;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupStateResponse.PartitionResult;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** DeleteShareGroupState: the group coordinator deletes a share-partition. */
final class DeleteCall extends StateCall<DeleteShareGroupStateRequest, DeleteShareGroupStateResponse> {

    DeleteCall() {
        super(ApiKey.DELETE_SHARE_GROUP_STATE, DeleteShareGroupStateRequest.TYPE, DeleteShareGroupStateResponse.TYPE);
    }

    @Override
    DeleteShareGroupStateRequest request(SharePartitionKey key, ShareState asked) {
        PartitionData partition = new PartitionData().partition(key.partition());
        return new DeleteShareGroupStateRequest()
                .groupId(key.groupId())
                .topics(List.of(new DeleteStateData().topicId(key.topicId()).partitions(List.of(partition))));
    }

    @Override
    public Parts parts(DeleteShareGroupStateRequest request) {
        return partsOf(
                request.groupId(),
                request.topics(),
                DeleteStateData::topicId,
                DeleteStateData::partitions,
                asked -> Map.entry(asked.partition(), ShareState.EMPTY));
    }

    @Override
    void carryOut(ShareStateShard shard, SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer) {
        shard.delete(key, answer);
    }

    @Override
    public DeleteShareGroupStateResponse response(Map<SharePartitionKey, StateAnswer> answers, List<Uuid> emptyTopics) {
        return new DeleteShareGroupStateResponse()
                .results(SharePartitionKey.byTopic(
                        emptyTopics,
                        answers,
                        DeleteCall::result,
                        (topicId, partitions) ->
                                new DeleteStateResult().topicId(topicId).partitions(partitions)));
    }

    private static PartitionResult result(SharePartitionKey key, StateAnswer answer) {
        return new PartitionResult()
                .partition(key.partition())
                .errorCode(answer.errorCode())
                .errorMessage(answer.error().message());
    }

    @Override
    StateAnswer answerIn(DeleteShareGroupStateResponse response) {
        PartitionResult result = response.results().get(0).partitions().get(0);
        return StateAnswer.read(result.errorCode(), result.errorMessage(), ShareState.EMPTY);
    }
}
