package io.embeddedcluster.internal.kafka.handler.partitions;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.HostedReplicas;
import io.embeddedcluster.internal.kafka.replication.ReplicaStatus;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeLogDirsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.embeddedcluster.internal.kafka.wire.message.DescribeLogDirsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.embeddedcluster.internal.kafka.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.embeddedcluster.internal.kafka.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

// Reference kafka#logs-and-memory: Each broker reports one log directory of unknown size.
/**
 * Lists the replicas in the broker's log directory with their sizes.
 *
 * <p>Served versions: 1–5 (Apache Kafka 4.4: 1–5).
 * <ul>
 *   <li>3: an error for the whole request
 *   <li>4: the size of the disk, which is unknown here
 *   <li>5: whether the directory is cordoned, which never happens here
 * </ul>
 */
public final class DescribeLogDirsHandler extends RequestHandler<DescribeLogDirsRequest, DescribeLogDirsResponse> {

    private static final short FIRST_VERSION_WITH_ERROR = 3;

    private final LogDir logDir;
    private final HostedReplicas replicas;

    DescribeLogDirsHandler(LogDir logDir, HostedReplicas replicas) {
        super(ApiKey.DESCRIBE_LOG_DIRS, DescribeLogDirsRequest.TYPE);
        this.logDir = logDir;
        this.replicas = replicas;
    }

    @Override
    protected ErrorCode authorize(Request<DescribeLogDirsRequest, DescribeLogDirsResponse> request) {
        return request.rights().checkCluster(DESCRIBE);
    }

    @Override
    public void handle(Request<DescribeLogDirsRequest, DescribeLogDirsResponse> request) {
        List<DescribableLogDirTopic> wanted = request.body().topics();
        TreeMap<String, DescribeLogDirsTopic> topics = new TreeMap<>();
        for (ReplicaStatus replica : replicas.views()) {
            TopicPartition id = replica.topicPartition();
            if (wanted == null || names(wanted, id)) {
                topics.computeIfAbsent(id.topic(), name -> new DescribeLogDirsTopic().name(name))
                        .partitions()
                        .add(new DescribeLogDirsPartition()
                                .partitionIndex(id.partition())
                                .partitionSize(replica.sizeBytes())
                                .offsetLag(Math.max(0, replica.highWatermark() - replica.logEndOffset())));
            }
        }
        request.respond(new DescribeLogDirsResponse()
                .results(List.of(
                        new DescribeLogDirsResult().logDir(logDir.path()).topics(List.copyOf(topics.values())))));
    }

    private static boolean names(List<DescribableLogDirTopic> topics, TopicPartition id) {
        return topics.stream()
                .anyMatch(topic ->
                        topic.topic().equals(id.topic()) && topic.partitions().contains(id.partition()));
    }

    @Override
    public Optional<DescribeLogDirsResponse> errorResponse(
            DescribeLogDirsRequest request, short version, ErrorCode error) {
        DescribeLogDirsResponse response = new DescribeLogDirsResponse();
        return Optional.of(version < FIRST_VERSION_WITH_ERROR ? response : response.errorCode(error.code()));
    }
}
