package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.CommittedOffset;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitResponse;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Commits offsets of a group. The response comes when no change of the coordinator can undo the commit.
 *
 * <p>Served versions: 2–10 (Apache Kafka 4.4: 2–10).
 * <ul>
 *   <li>5: only the broker decides how long offsets are kept
 *   <li>6: the leader epoch of the last record read
 *   <li>7: static members
 *   <li>9: members of the consumer protocol; GROUP_ID_NOT_FOUND if the group is missing; before, ILLEGAL_GENERATION
 *   <li>10: the request names topics by id
 * </ul>
 */
public final class OffsetCommitHandler extends RequestHandler<OffsetCommitRequest, OffsetCommitResponse> {

    private static final long BROKERS_RETENTION = -1;
    private static final short FIRST_VERSION_WITH_MEMBER_EPOCHS = 9;
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 10;

    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final CoordinatorRuntime<GroupShard> groups;

    OffsetCommitHandler(Clock clock, Supplier<MetadataImage> image, CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.OFFSET_COMMIT, OffsetCommitRequest.TYPE);
        this.clock = clock;
        this.image = image;
        this.groups = groups;
    }

    @Override
    protected ErrorCode authorize(Request<OffsetCommitRequest, OffsetCommitResponse> request) {
        return request.rights().check(READ, GROUP, request.body().groupId());
    }

    @Override
    public void handle(Request<OffsetCommitRequest, OffsetCommitResponse> request) {
        OffsetCommitRequest body = request.body();
        NamedPartitions named =
                new NamedPartitions(image.get(), request.version() >= FIRST_VERSION_WITH_TOPIC_IDS, request.rights());
        SortedMap<TopicPartition, CommittedOffset> wanted = new TreeMap<>();
        body.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> named.find(topic.name(), topic.topicId(), partition.partitionIndex())
                                .ifPresent(found -> wanted.put(
                                        new TopicPartition(found.name(), partition.partitionIndex()),
                                        offset(partition, found.topicId(), body.retentionTimeMs())))));
        Consumer<Function<TopicPartition, ErrorCode>> answer = request.later(results -> request.respond(response(
                body,
                (topic, partition) ->
                        named.result(topic.name(), topic.topicId(), partition.partitionIndex(), results))));
        if (wanted.isEmpty()) {
            answer.accept(partition -> ErrorCode.NONE);
            return;
        }
        groups.shardOf(body.groupId())
                .ifPresentOrElse(
                        shard -> {
                            if (request.version() < FIRST_VERSION_WITH_MEMBER_EPOCHS
                                    && shard.hasMemberWithEpoch(body.groupId(), body.memberId())) {
                                answer.accept(partition -> ErrorCode.UNSUPPORTED_VERSION);
                            } else {
                                shard.offsets()
                                        .commit(
                                                body.groupId(),
                                                new MemberIdentity(body.memberId(), body.groupInstanceId()),
                                                body.generationIdOrMemberEpoch(),
                                                wanted,
                                                results -> answer.accept(partition -> forClient(
                                                        results.getOrDefault(partition, ErrorCode.NONE),
                                                        request,
                                                        shard)));
                            }
                        },
                        // If the group is being loaded, the client retries the commit.
                        error -> answer.accept(partition -> error));
    }

    private static ErrorCode forClient(
            ErrorCode error, Request<OffsetCommitRequest, OffsetCommitResponse> request, GroupShard shard) {
        // observed: for a share group, each version gets GROUP_ID_NOT_FOUND
        boolean isMissing = error == ErrorCode.GROUP_ID_NOT_FOUND
                && shard.find(request.body().groupId()).isEmpty();
        return isMissing && request.version() < FIRST_VERSION_WITH_MEMBER_EPOCHS ? ErrorCode.ILLEGAL_GENERATION : error;
    }

    private CommittedOffset offset(OffsetCommitRequestPartition partition, Uuid topicId, long retentionMillis) {
        String metadata = partition.committedMetadata();
        long now = clock.wallMillis();
        return new CommittedOffset(
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                metadata == null ? "" : metadata,
                now,
                topicId,
                retentionMillis == BROKERS_RETENTION ? CommittedOffset.BY_RETENTION : now + retentionMillis);
    }

    private static OffsetCommitResponse response(
            OffsetCommitRequest request,
            BiFunction<OffsetCommitRequestTopic, OffsetCommitRequestPartition, ErrorCode> result) {
        return new OffsetCommitResponse()
                .topics(request.topics().stream()
                        .map(topic -> new OffsetCommitResponseTopic()
                                .name(topic.name())
                                .topicId(topic.topicId())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> new OffsetCommitResponsePartition()
                                                .partitionIndex(partition.partitionIndex())
                                                .errorCode(result.apply(topic, partition)
                                                        .code()))
                                        .toList()))
                        .toList());
    }

    @Override
    public Optional<OffsetCommitResponse> errorResponse(OffsetCommitRequest request, short version, ErrorCode error) {
        return Optional.of(response(request, (topic, partition) -> error));
    }
}
