package io.embeddedcluster.internal.kafka.handler.records;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replica.FoundOffset;
import io.embeddedcluster.internal.kafka.replica.OffsetQuery;
import io.embeddedcluster.internal.kafka.replication.ReplicaReader;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds offsets: the earliest, the latest, the first at or after a time, or the offset of the largest timestamp.
 *
 * <p>Served versions: 1–11 (Apache Kafka 4.4: 1–11).
 * <ul>
 *   <li>2: isolation level: for read_committed the latest offset is the last stable offset
 *   <li>4: the client's leader epoch is checked, and the response contains the leader epoch of the record
 *   <li>5: OFFSET_NOT_AVAILABLE while a new leader does not know the high watermark yet; before, LEADER_NOT_AVAILABLE
 *   <li>7, 8, 9, 11: further negative timestamps, {@link OffsetQuery}
 * </ul>
 *
 * <p>Not modelled: tiered storage.
 *
 * @spec https://kafka.apache.org/protocol.html#The_Messages_ListOffsets Kafka protocol guide: ListOffsets
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-207%3A+Offsets+returned+by+ListOffsetsResponse+should+be+monotonically+increasing+even+during+a+partition+leader+change
 *     KIP-207
 */
public final class ListOffsetsHandler extends RequestHandler<ListOffsetsRequest, ListOffsetsResponse> {

    private static final int CONSUMER = -1;
    private static final int DEBUGGING = -2;

    private final ReplicaReader reader;

    public ListOffsetsHandler(ReplicaReader reader) {
        super(ApiKey.LIST_OFFSETS, ListOffsetsRequest.TYPE);
        this.reader = reader;
    }

    @Override
    public void handle(Request<ListOffsetsRequest, ListOffsetsResponse> request) {
        if (!IsolationLevel.isKnown(request.body().isolationLevel()) && namesAllowedTopic(request)) {
            request.refuse(ErrorCode.UNKNOWN_SERVER_ERROR);
            return;
        }
        Set<TopicPartition> twice = namedTwice(request.body());
        Set<TopicPartition> answered = new TreeSet<>();
        Map<String, ListOffsetsTopicResponse> answers = new LinkedHashMap<>();
        List<ListOffsetsTopicResponse> refused = new ArrayList<>();
        for (ListOffsetsTopic topic : request.body().topics()) {
            if (request.rights().refuses(DESCRIBE, TOPIC, topic.name())) {
                // observed: 4.4.0 repeats a refused topic as the request has it
                refused.add(refuse(topic, ErrorCode.TOPIC_AUTHORIZATION_FAILED));
                continue;
            }
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition topicPartition = new TopicPartition(topic.name(), partition.partitionIndex());
                if (answered.add(topicPartition)) {
                    answers.computeIfAbsent(topic.name(), name -> new ListOffsetsTopicResponse().name(name))
                            .partitions()
                            .add(
                                    twice.contains(topicPartition)
                                            ? refuse(partition, ErrorCode.INVALID_REQUEST)
                                            : answer(topicPartition, partition, request));
                }
            }
        }
        List<ListOffsetsTopicResponse> all = new ArrayList<>(answers.values());
        all.addAll(refused);
        request.respond(new ListOffsetsResponse().topics(all));
    }

    @Override
    public Optional<ListOffsetsResponse> errorResponse(ListOffsetsRequest request, short version, ErrorCode error) {
        ListOffsetsResponse response = new ListOffsetsResponse();
        for (ListOffsetsTopic topic : request.topics()) {
            response.topics().add(refuse(topic, error));
        }
        return Optional.of(response);
    }

    private static boolean namesAllowedTopic(Request<ListOffsetsRequest, ListOffsetsResponse> request) {
        return request.body().topics().stream()
                .anyMatch(topic -> request.rights().allows(DESCRIBE, TOPIC, topic.name()));
    }

    private static Set<TopicPartition> namedTwice(ListOffsetsRequest request) {
        Set<TopicPartition> once = new TreeSet<>();
        Set<TopicPartition> twice = new TreeSet<>();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition topicPartition = new TopicPartition(topic.name(), partition.partitionIndex());
                if (!once.add(topicPartition)) {
                    twice.add(topicPartition);
                }
            }
        }
        return twice;
    }

    private ListOffsetsPartitionResponse answer(
            TopicPartition topicPartition,
            ListOffsetsPartition partition,
            Request<ListOffsetsRequest, ListOffsetsResponse> request) {
        OffsetQuery query = new OffsetQuery(partition.timestamp());
        if (request.version() < query.sinceVersion()) {
            return refuse(partition, ErrorCode.UNSUPPORTED_VERSION);
        }
        int replicaId = request.body().replicaId();
        FoundOffset found = reader.offsetFor(
                topicPartition,
                query,
                partition.currentLeaderEpoch(),
                replicaId == CONSUMER,
                request.body().isolationLevel() == IsolationLevel.READ_COMMITTED,
                replicaId != DEBUGGING);
        if (found.error() == ErrorCode.OFFSET_NOT_AVAILABLE && request.version() < 5) {
            return refuse(partition, ErrorCode.LEADER_NOT_AVAILABLE);
        }
        ListOffsetsPartitionResponse answer =
                refuse(partition, found.error()).timestamp(found.timestamp()).offset(found.offset());
        return request.version() >= 4 ? answer.leaderEpoch(found.leaderEpoch()) : answer;
    }

    private static ListOffsetsTopicResponse refuse(ListOffsetsTopic topic, ErrorCode error) {
        ListOffsetsTopicResponse answer = new ListOffsetsTopicResponse().name(topic.name());
        topic.partitions().forEach(partition -> answer.partitions().add(refuse(partition, error)));
        return answer;
    }

    private static ListOffsetsPartitionResponse refuse(ListOffsetsPartition partition, ErrorCode error) {
        return new ListOffsetsPartitionResponse()
                .partitionIndex(partition.partitionIndex())
                .errorCode(error.code());
    }
}
