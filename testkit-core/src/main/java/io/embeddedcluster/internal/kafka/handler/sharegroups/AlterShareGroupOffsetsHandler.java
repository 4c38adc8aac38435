package io.embeddedcluster.internal.kafka.handler.sharegroups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sets the start offsets of a share group without members. Creates the group if it does not exist.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 */
public final class AlterShareGroupOffsetsHandler
        extends RequestHandler<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> {

    private final ShareGroupHandlers broker;

    AlterShareGroupOffsetsHandler(ShareGroupHandlers broker) {
        super(ApiKey.ALTER_SHARE_GROUP_OFFSETS, AlterShareGroupOffsetsRequest.TYPE);
        this.broker = broker;
    }

    @Override
    protected ErrorCode authorize(Request<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> request) {
        return broker.authorize(request.rights(), READ, request.body().groupId());
    }

    @Override
    public void handle(Request<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> request) {
        String groupId = request.body().groupId();
        Map<SharePartitionKey, Long> startOffsets = new LinkedHashMap<>();
        List<AlterShareGroupOffsetsResponseTopic> topics = request.body().topics().stream()
                .map(topic -> check(groupId, topic, request.rights(), startOffsets))
                .toList();
        if (startOffsets.keySet().stream().anyMatch(key -> key.partition() < 0)) {
            request.refuse(
                    ErrorCode.UNKNOWN_SERVER_ERROR); // observed: Kafka fails while it makes the request to the share
            // coordinators
            return;
        }
        boolean namesTopic = topics.stream()
                .anyMatch(topic ->
                        !topic.topicId().equals(Uuid.ZERO) && request.rights().allows(READ, TOPIC, topic.topicName()));
        Consumer<Result<Map<SharePartitionKey, ErrorCode>>> answer = request.later(result ->
                result.ifPresentOrElse(errors -> request.respond(response(groupId, topics, errors)), request::refuse));
        broker.use(
                groupId,
                true,
                group -> group.partitions().alter(startOffsets, namesTopic, answer),
                error -> request.respond(refused(error)));
    }

    /** Returns the mistakes in one topic of the request, and adds its other partitions to the start offsets. */
    private AlterShareGroupOffsetsResponseTopic check(
            String groupId,
            AlterShareGroupOffsetsRequestTopic topic,
            Rights rights,
            Map<SharePartitionKey, Long> startOffsets) {
        ErrorCode refusal = rights.check(READ, TOPIC, topic.topicName());
        Optional<TopicImage> found = broker.image().topic(topic.topicName());
        Uuid topicId = found.map(TopicImage::topicId).orElse(Uuid.ZERO);
        var checked = new AlterShareGroupOffsetsResponseTopic()
                .topicName(topic.topicName())
                .topicId(topicId);
        for (var partition : topic.partitions()) {
            int index = partition.partitionIndex();

            boolean exists =
                    found.isPresent() && index < found.get().partitions().size();
            ErrorCode error = exists || refusal != ErrorCode.NONE ? refusal : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            if (error == ErrorCode.NONE) {
                startOffsets.put(new SharePartitionKey(groupId, topicId, index), partition.startOffset());
            }
            checked.partitions()
                    .add(new AlterShareGroupOffsetsResponsePartition()
                            .partitionIndex(index)
                            .errorCode(error.code()));
        }
        return checked;
    }

    private static AlterShareGroupOffsetsResponse response(
            String groupId,
            List<AlterShareGroupOffsetsResponseTopic> topics,
            Map<SharePartitionKey, ErrorCode> errors) {
        topics.forEach(topic -> topic.partitions()
                .forEach(partition -> Optional.ofNullable(
                                errors.get(new SharePartitionKey(groupId, topic.topicId(), partition.partitionIndex())))
                        .ifPresent(error -> partition.errorCode(error.code()))));
        return new AlterShareGroupOffsetsResponse().responses(topics);
    }

    private static AlterShareGroupOffsetsResponse refused(ApiError error) {
        return new AlterShareGroupOffsetsResponse()
                .errorCode(error.error().code())
                .errorMessage(error.message());
    }

    @Override
    public Optional<AlterShareGroupOffsetsResponse> errorResponse(
            AlterShareGroupOffsetsRequest request, short version, ErrorCode error) {
        return Optional.of(refused(new ApiError(error, null)));
    }
}
