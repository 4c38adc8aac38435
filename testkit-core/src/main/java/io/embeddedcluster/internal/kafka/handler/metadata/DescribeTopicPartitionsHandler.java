package io.embeddedcluster.internal.kafka.handler.metadata;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTopicPartitionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTopicPartitionsResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Describes topics page by page, in the order of their names.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * <p>The client sets the number of partitions in a page, up to {@value #MAX_PARTITIONS}. The cursor in the response says where the next
 * page begins.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas KIP-966
 */
public final class DescribeTopicPartitionsHandler
        extends RequestHandler<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse> {

    /** Kafka's default of {@code max.request.partition.size.limit}. */
    static final int MAX_PARTITIONS = 2000;

    private final ShownMetadata image;

    public DescribeTopicPartitionsHandler(ShownMetadata image) {
        super(ApiKey.DESCRIBE_TOPIC_PARTITIONS, DescribeTopicPartitionsRequest.TYPE);
        this.image = image;
    }

    @Override
    public void handle(Request<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse> request) {
        MetadataImage shown = image.to(request.context().clientId());
        DescribeTopicPartitionsRequest body = request.body();
        boolean all = body.topics().isEmpty();
        SortedSet<String> names = new TreeSet<>();
        if (all) {
            names.addAll(shown.topics().keySet());
        } else {
            body.topics().forEach(topic -> names.add(topic.name()));
        }
        DescribeTopicPartitionsRequest.Cursor cursor = body.cursor();
        if (cursor != null) {
            if (cursor.partitionIndex() < 0 || (!all && !names.contains(cursor.topicName()))) {
                request.refuse(ErrorCode.INVALID_REQUEST);
                return;
            }
            names.removeIf(name -> name.compareTo(cursor.topicName()) < 0);
        }
        int limit = Math.max(1, Math.min(MAX_PARTITIONS, body.responsePartitionLimit()));
        Rights rights = request.rights();
        List<String> hidden = names.stream()
                .filter(name -> all ? !rights.allows(DESCRIBE, TOPIC, name) : rights.refuses(DESCRIBE, TOPIC, name))
                .toList();
        names.removeAll(new TreeSet<>(hidden));
        if (cursor == null && names.contains("")) {
            // Observed: broker 4.4 fails at a topic without a name if there is no cursor.
            request.refuse(ErrorCode.UNKNOWN_SERVER_ERROR);
            return;
        }
        DescribeTopicPartitionsResponse response = page(shown, names, cursor, limit, !all);
        response.topics()
                .forEach(topic -> topic.topicAuthorizedOperations(
                        rights.operationsOn(TOPIC, Objects.requireNonNull(topic.name()))));
        if (!all) {
            hidden.forEach(name -> response.topics()
                    .add(new DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic()
                            .name(name)
                            .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())));
        }
        request.respond(response);
    }

    @Override
    public Optional<DescribeTopicPartitionsResponse> errorResponse(
            DescribeTopicPartitionsRequest request, short version, ErrorCode error) {
        DescribeTopicPartitionsResponse response = new DescribeTopicPartitionsResponse();
        request.topics()
                .forEach(topic -> response.topics()
                        .add(new DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic()
                                .name(topic.name())
                                .errorCode(error.code())));
        return Optional.of(response);
    }

    private static DescribeTopicPartitionsResponse page(
            MetadataImage image,
            SortedSet<String> names,
            DescribeTopicPartitionsRequest.@Nullable Cursor cursor,
            int limit,
            boolean tellAbsent) {
        DescribeTopicPartitionsResponse response = new DescribeTopicPartitionsResponse();
        int remaining = limit;
        for (String name : names) {
            if (remaining == 0) {
                return response.nextCursor(cursor(name, 0));
            }
            Optional<TopicImage> topic = image.topic(name);
            if (topic.isEmpty()) {
                if (tellAbsent) {
                    response.topics().add(absent(name));
                }
                continue;
            }
            List<PartitionImage> partitions = topic.get().partitions();
            int first = cursor != null && cursor.topicName().equals(name) ? cursor.partitionIndex() : 0;
            int end = (int) Math.min(partitions.size(), (long) first + remaining);
            DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic described = topic(topic.get());
            for (int index = first; index < end; index++) {
                described.partitions().add(partition(image, partitions.get(index)));
            }
            response.topics().add(described);
            if (end < partitions.size()) {
                return response.nextCursor(cursor(name, end));
            }
            remaining -= described.partitions().size();
        }
        return response;
    }

    private static DescribeTopicPartitionsResponse.Cursor cursor(String topic, int partition) {
        return new DescribeTopicPartitionsResponse.Cursor().topicName(topic).partitionIndex(partition);
    }

    private static DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic absent(String name) {
        return new DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic()
                .errorCode(TopicName.errorIfMissing(name).code())
                .name(name)
                .topicId(Uuid.ZERO)
                .isInternal(TopicName.isInternal(name));
    }

    private static DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic topic(TopicImage topic) {
        return new DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic()
                .name(topic.name())
                .topicId(topic.topicId())
                .isInternal(TopicName.isInternal(topic.name()));
    }

    private static DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition partition(
            MetadataImage image, PartitionImage partition) {
        boolean led = partition.hasLeader() && image.isAlive(partition.leader());
        return new DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition()
                .partitionIndex(partition.partition())
                .leaderId(led ? partition.leader() : PartitionImage.NO_LEADER)
                .leaderEpoch(partition.leaderEpoch())
                .replicaNodes(partition.replicas())
                .isrNodes(partition.isr())
                .eligibleLeaderReplicas(partition.elr())
                .lastKnownElr(partition.lastKnownElr())
                .offlineReplicas(OfflineReplicas.offline(image, partition));
    }
}
