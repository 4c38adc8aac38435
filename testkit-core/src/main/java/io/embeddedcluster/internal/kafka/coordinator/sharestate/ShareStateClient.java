package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.peer.LeaderRequests;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends requests to the share coordinator of a share-partition, and creates {@code __share_group_state} if it is missing. Each method
 * answers once and later. If no coordinator has answered in time, the error is COORDINATOR_NOT_AVAILABLE, and the request may have taken
 * effect.
 */
public final class ShareStateClient {

    private final Supplier<MetadataImage> image;
    private final LeaderRequests leaders;
    private final Consumer<String> topicCreator;

    public ShareStateClient(Supplier<MetadataImage> image, LeaderRequests leaders, Consumer<String> topicCreator) {
        this.image = image;
        this.leaders = leaders;
        this.topicCreator = topicCreator;
    }

    /**
     * Creates a share-partition, or replaces its state.
     *
     * @param startOffset {@link ShareState#UNSET} to let the leader decide
     */
    public void initialize(SharePartitionKey key, int stateEpoch, long startOffset, Consumer<ApiError> answer) {
        ask(
                new InitializeCall(),
                key,
                ShareState.initial(stateEpoch, startOffset),
                (error, none) -> answer.accept(error));
    }

    /** Reads the state for the partition's leader, and fences earlier leaders. */
    public void read(SharePartitionKey key, int leaderEpoch, BiConsumer<ApiError, ShareState> answer) {
        ask(new ReadCall(), key, ShareState.ofLeader(leaderEpoch), answer);
    }

    /** Stores a change. */
    public void write(SharePartitionKey key, ShareState change, Consumer<ApiError> answer) {
        ask(new WriteCall(), key, change, (error, none) -> answer.accept(error));
    }

    /** Deletes a share-partition. */
    public void delete(SharePartitionKey key, Consumer<ApiError> answer) {
        ask(new DeleteCall(), key, ShareState.EMPTY, (error, none) -> answer.accept(error));
    }

    /** Reads the state without its batches. */
    public void summarize(SharePartitionKey key, BiConsumer<ApiError, ShareState> answer) {
        ask(new SummaryCall(), key, ShareState.EMPTY, answer);
    }

    private <R extends WireMessage> void ask(
            StateCall<?, R> call, SharePartitionKey key, ShareState asked, BiConsumer<ApiError, ShareState> answer) {
        leaders.ask(
                new LeaderRequests.Question<>(
                        () -> partitionOf(key),
                        call.api(),
                        call.request(key, asked),
                        call.responseType(),
                        response ->
                                needsRetry(key, call.answerIn(response).error().error())),
                response -> {
                    StateAnswer result =
                            response.map(call::answerIn).orElse(StateAnswer.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
                    answer.accept(result.error(), result.state());
                });
    }

    private Optional<TopicPartition> partitionOf(SharePartitionKey key) {
        OptionalInt partition =
                CoordinatorRuntime.partitionOf(key.coordinatorKey(), TopicName.SHARE_GROUP_STATE, image.get());
        if (partition.isEmpty()) {
            topicCreator.accept(TopicName.SHARE_GROUP_STATE);
            return Optional.empty();
        }
        return Optional.of(new TopicPartition(TopicName.SHARE_GROUP_STATE, partition.getAsInt()));
    }

    private boolean needsRetry(SharePartitionKey key, ErrorCode error) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> true;
            // The coordinator may learn of a new topic later than this broker.
            case UNKNOWN_TOPIC_OR_PARTITION -> key.find(image.get()).isPresent();
            default -> false;
        };
    }
}
