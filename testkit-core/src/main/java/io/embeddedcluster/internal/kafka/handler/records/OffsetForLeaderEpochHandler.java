package io.embeddedcluster.internal.kafka.handler.records;

import static io.embeddedcluster.internal.kafka.acl.Operation.CLUSTER_ACTION;
import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replica.Replica;
import io.embeddedcluster.internal.kafka.replication.ReplicaReader;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.OffsetForLeaderEpochRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.embeddedcluster.internal.kafka.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.embeddedcluster.internal.kafka.wire.message.OffsetForLeaderEpochResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Returns the end offset of a leader epoch in the leader's log. With it, a consumer detects that records it has read were truncated.
 *
 * <p>Served versions: 2–4 (Apache Kafka 4.4: 2–4). All check the leader epoch of the request and give the same answer.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-320%3A+Allow+fetchers+to+detect+and+handle+log+truncation
 *     KIP-320
 */
public final class OffsetForLeaderEpochHandler
        extends RequestHandler<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> {

    private final ReplicaReader reader;

    public OffsetForLeaderEpochHandler(ReplicaReader reader) {
        super(ApiKey.OFFSET_FOR_LEADER_EPOCH, OffsetForLeaderEpochRequest.TYPE);
        this.reader = reader;
    }

    @Override
    public void handle(Request<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> request) {
        OffsetForLeaderEpochResponse response = new OffsetForLeaderEpochResponse();
        List<OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult> refused = new ArrayList<>();
        for (OffsetForLeaderTopic topic : request.body().topics()) {
            OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult result =
                    new OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult().topic(topic.topic());
            boolean isRefused = !request.rights().allowsOnCluster(CLUSTER_ACTION)
                    && request.rights().refuses(DESCRIBE, TOPIC, topic.topic());
            topic.partitions()
                    .forEach(partition -> result.partitions()
                            .add(
                                    isRefused
                                            ? refusal(partition, ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                                            : answer(topic.topic(), partition)));
            (isRefused ? refused : response.topics()).add(result);
        }
        response.topics().addAll(refused); // observed: 4.4 names refused topics last
        request.respond(response);
    }

    @Override
    public Optional<OffsetForLeaderEpochResponse> errorResponse(
            OffsetForLeaderEpochRequest request, short version, ErrorCode error) {
        OffsetForLeaderEpochResponse response = new OffsetForLeaderEpochResponse();
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult result =
                    new OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult().topic(topic.topic());
            topic.partitions().forEach(partition -> result.partitions().add(refusal(partition, error)));
            response.topics().add(result);
        }
        return Optional.of(response);
    }

    private static OffsetForLeaderEpochResponse.EpochEndOffset refusal(
            OffsetForLeaderPartition partition, ErrorCode error) {
        return new OffsetForLeaderEpochResponse.EpochEndOffset()
                .partition(partition.partition())
                .errorCode(error.code());
    }

    private OffsetForLeaderEpochResponse.EpochEndOffset answer(String topic, OffsetForLeaderPartition partition) {
        Replica.EpochEndAnswer answer = reader.endOfEpoch(
                new TopicPartition(topic, partition.partition()),
                partition.currentLeaderEpoch(),
                partition.leaderEpoch());
        return new OffsetForLeaderEpochResponse.EpochEndOffset()
                .partition(partition.partition())
                .errorCode(answer.error().code())
                .leaderEpoch(answer.end().leaderEpoch())
                .endOffset(answer.end().endOffset());
    }
}
