package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DELETE;
import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.OffsetDeleteRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetDeleteResponse;
import io.embeddedcluster.internal.kafka.wire.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.embeddedcluster.internal.kafka.wire.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Deletes committed offsets of a group, except for topics that the group subscribes to.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-496%3A+Administrative+API+to+delete+consumer+offsets KIP-496
 */
public final class OffsetDeleteHandler extends RequestHandler<OffsetDeleteRequest, OffsetDeleteResponse> {

    private final Supplier<MetadataImage> image;
    private final CoordinatorRuntime<GroupShard> groups;

    OffsetDeleteHandler(Supplier<MetadataImage> image, CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.OFFSET_DELETE, OffsetDeleteRequest.TYPE);
        this.image = image;
        this.groups = groups;
    }

    @Override
    protected ErrorCode authorize(Request<OffsetDeleteRequest, OffsetDeleteResponse> request) {
        return request.rights().check(DELETE, GROUP, request.body().groupId());
    }

    @Override
    public void handle(Request<OffsetDeleteRequest, OffsetDeleteResponse> request) {
        OffsetDeleteRequest body = request.body();
        if (body.groupId().isEmpty()) {
            request.refuse(ErrorCode.INVALID_GROUP_ID);
            return;
        }
        MetadataImage known = image.get();
        SortedMap<TopicPartition, ErrorCode> results = new TreeMap<>();
        body.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    TopicPartition named = new TopicPartition(topic.name(), partition.partitionIndex());
                    ErrorCode error = request.rights().check(READ, TOPIC, topic.name());
                    results.put(
                            named,
                            error == ErrorCode.NONE && known.partition(named).isEmpty()
                                    ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                                    : error);
                }));
        groups.shardOf(body.groupId())
                .ifPresentOrElse(
                        shard -> shard.offsets()
                                .delete(
                                        body.groupId(),
                                        results,
                                        request.later(error -> request.respond(response(body, results, error)))),
                        error -> request.respond(refused(error)));
    }

    private static OffsetDeleteResponse response(
            OffsetDeleteRequest request, SortedMap<TopicPartition, ErrorCode> results, ErrorCode error) {
        if (error != ErrorCode.NONE) {
            return refused(error);
        }
        return new OffsetDeleteResponse()
                .topics(request.topics().stream()
                        .map(topic -> new OffsetDeleteResponseTopic()
                                .name(topic.name())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> new OffsetDeleteResponsePartition()
                                                .partitionIndex(partition.partitionIndex())
                                                .errorCode(results.getOrDefault(
                                                                new TopicPartition(
                                                                        topic.name(), partition.partitionIndex()),
                                                                ErrorCode.NONE)
                                                        .code()))
                                        .toList()))
                        .toList());
    }

    private static OffsetDeleteResponse refused(ErrorCode error) {
        return new OffsetDeleteResponse().errorCode(error.code());
    }

    @Override
    public Optional<OffsetDeleteResponse> errorResponse(OffsetDeleteRequest request, short version, ErrorCode error) {
        return Optional.of(refused(error));
    }
}
