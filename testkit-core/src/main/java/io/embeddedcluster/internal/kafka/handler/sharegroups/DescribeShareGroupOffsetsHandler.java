package io.embeddedcluster.internal.kafka.handler.sharegroups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.coordinator.group.share.Answers;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroup;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareState;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.peer.LeaderRequests;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsResponse;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

// Reference kafka#times-without-a-config: DescribeShareGroupOffsets for a missing partition | answers after 15 s or
// more | answers at once, without an offset
/**
 * Reads the start offsets of share groups from the share coordinators.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>1: the lag, for which the broker asks the leaders of the partitions
 * </ul>
 */
public final class DescribeShareGroupOffsetsHandler
        extends RequestHandler<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> {

    private static final int CONSUMER = -1;
    private static final long LATEST = -1;

    private final ShareGroupHandlers broker;

    DescribeShareGroupOffsetsHandler(ShareGroupHandlers broker) {
        super(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, DescribeShareGroupOffsetsRequest.TYPE);
        this.broker = broker;
    }

    @Override
    public void handle(Request<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> request) {
        Answers.gather(
                request.body().groups(),
                (DescribeShareGroupOffsetsRequestGroup group, Consumer<DescribeShareGroupOffsetsResponseGroup> done) ->
                        describe(group, request.rights(), done),
                request.later(groups -> request.respond(new DescribeShareGroupOffsetsResponse().groups(groups))));
    }

    private void describe(
            DescribeShareGroupOffsetsRequestGroup group,
            Rights rights,
            Consumer<DescribeShareGroupOffsetsResponseGroup> done) {
        String groupId = group.groupId();
        ErrorCode refusal = broker.authorize(rights, DESCRIBE, groupId);
        wantedTopics(group, refusal, rights)
                .ifPresentOrElse(
                        topics -> Answers.gather(
                                topics,
                                (DescribeShareGroupOffsetsRequestTopic topic,
                                        Consumer<DescribeShareGroupOffsetsResponseTopic> read) ->
                                        describe(groupId, topic, rights, read),
                                read -> done.accept(
                                        result(groupId, ErrorCode.NONE).topics(read))),
                        error -> done.accept(result(groupId, error)));
    }

    /** Only the group coordinator knows all topics of a group. As in Kafka, each broker answers a request that names the topics. */
    private Result<List<DescribeShareGroupOffsetsRequestTopic>> wantedTopics(
            DescribeShareGroupOffsetsRequestGroup group, ErrorCode refusal, Rights rights) {
        List<DescribeShareGroupOffsetsRequestTopic> named = group.topics();
        MetadataImage image = broker.image();
        if (refusal != ErrorCode.NONE) {
            return new Result.Refused<>(refusal);
        }
        if (named != null) {
            // observed: Kafka fails while it makes the request to the share coordinators
            boolean fails = named.stream()
                    .filter(topic -> image.topic(topic.topicName()).isPresent()
                            && rights.allows(DESCRIBE, TOPIC, topic.topicName()))
                    .anyMatch(topic -> group.groupId().isEmpty()
                            || topic.partitions().isEmpty()
                            || Collections.min(topic.partitions()) < 0);
            return Result.of(fails ? ErrorCode.UNKNOWN_SERVER_ERROR : ErrorCode.NONE, named);
        }
        return broker.coordinator()
                .shardOf(group.groupId())
                .map(shard -> shard.find(group.groupId(), ShareGroup.class)
                        .map(found -> found.state().initialized())
                        .orElse(Assignment.NONE)
                        .filter((topicId, partition) -> image.topic(topicId)
                                .filter(topic -> rights.allows(DESCRIBE, TOPIC, topic.name()))
                                .isPresent())
                        .byTopic((topicId, partitions) -> new DescribeShareGroupOffsetsRequestTopic()
                                .topicName(image.topic(topicId).orElseThrow().name())
                                .partitions(partitions)));
    }

    private void describe(
            String groupId,
            DescribeShareGroupOffsetsRequestTopic topic,
            Rights rights,
            Consumer<DescribeShareGroupOffsetsResponseTopic> done) {
        ErrorCode refusal = rights.check(DESCRIBE, TOPIC, topic.topicName());
        Optional<Uuid> topicId = broker.image()
                .topic(topic.topicName())
                .filter(found -> refusal == ErrorCode.NONE)
                .map(TopicImage::topicId);
        Answers.gather(
                topic.partitions(),
                (Integer index, Consumer<DescribeShareGroupOffsetsResponsePartition> read) -> topicId.ifPresentOrElse(
                        id -> describe(new SharePartitionKey(groupId, id, index), read),
                        () -> read.accept(result(index, refusal).startOffset(ShareState.UNSET))),
                read -> done.accept(new DescribeShareGroupOffsetsResponseTopic()
                        .topicName(topic.topicName())
                        .topicId(topicId.orElse(Uuid.ZERO))
                        .partitions(read)));
    }

    private void describe(SharePartitionKey key, Consumer<DescribeShareGroupOffsetsResponsePartition> done) {
        broker.states().summarize(key, (error, state) -> {
            DescribeShareGroupOffsetsResponsePartition read = result(key.partition(), ErrorCode.NONE)
                    .startOffset(state.startOffset())
                    .leaderEpoch(state.leaderEpoch());
            if (error.error() != ErrorCode.NONE) {
                // observed: an error of the share coordinator looks like a partition without a state
                done.accept(read.startOffset(ShareState.UNSET).leaderEpoch(0));
            } else if (state.startOffset() == ShareState.UNSET || state.completeCount() == ShareState.UNSET) {
                done.accept(read);
            } else {
                askLatestOffset(
                        key,
                        latest -> done.accept(latest.fold(
                                offset -> read.lag(offset - state.startOffset() - state.completeCount()),
                                failure -> result(key.partition(), failure))));
            }
        });
    }

    private void askLatestOffset(SharePartitionKey key, Consumer<Result<Long>> answer) {
        Optional<TopicPartition> partition = key.find(broker.image());
        if (partition.isEmpty()) {
            answer.accept(new Result.Refused<>(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
            return;
        }
        ListOffsetsRequest request = new ListOffsetsRequest()
                .replicaId(CONSUMER)
                .topics(List.of(new ListOffsetsTopic()
                        .name(partition.get().topic())
                        .partitions(List.of(new ListOffsetsPartition()
                                .partitionIndex(key.partition())
                                .timestamp(LATEST)))));
        // As in Kafka, the client gets the error of a leader, and can ask again.
        broker.leaders()
                .ask(
                        new LeaderRequests.Question<>(
                                () -> partition,
                                ApiKey.LIST_OFFSETS,
                                request,
                                ListOffsetsResponse.TYPE,
                                response -> false),
                        response -> answer.accept(response.map(found ->
                                        found.topics().get(0).partitions().get(0))
                                .map(found -> Result.of(ErrorCode.of(found.errorCode()), found.offset()))
                                .orElse(new Result.Refused<>(ErrorCode.LEADER_NOT_AVAILABLE))));
    }

    private static DescribeShareGroupOffsetsResponsePartition result(int partition, ErrorCode error) {
        return new DescribeShareGroupOffsetsResponsePartition()
                .partitionIndex(partition)
                .errorCode(error.code());
    }

    private static DescribeShareGroupOffsetsResponseGroup result(String groupId, ErrorCode error) {
        return new DescribeShareGroupOffsetsResponseGroup().groupId(groupId).errorCode(error.code());
    }

    @Override
    public Optional<DescribeShareGroupOffsetsResponse> errorResponse(
            DescribeShareGroupOffsetsRequest request, short version, ErrorCode error) {
        return Optional.of(new DescribeShareGroupOffsetsResponse()
                .groups(request.groups().stream()
                        .map(group -> result(group.groupId(), error))
                        .toList()));
    }
}
