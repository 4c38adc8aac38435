package io.embeddedcluster.internal.kafka.handler.partitions;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.HostedReplicas;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AlterReplicaLogDirsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterReplicaLogDirsResponse;
import io.embeddedcluster.internal.kafka.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.embeddedcluster.internal.kafka.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Moves replicas between directories of the same broker. A broker has only one directory here, so nothing moves.
 *
 * <p>Served versions: 1–2 (Apache Kafka 4.4: 1–2).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-113%3A+Support+replicas+movement+between+log+directories KIP-113
 */
public final class AlterReplicaLogDirsHandler
        extends RequestHandler<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> {

    private final LogDir logDir;
    private final Supplier<MetadataImage> image;
    private final HostedReplicas replicas;

    AlterReplicaLogDirsHandler(LogDir logDir, Supplier<MetadataImage> image, HostedReplicas replicas) {
        super(ApiKey.ALTER_REPLICA_LOG_DIRS, AlterReplicaLogDirsRequest.TYPE);
        this.logDir = logDir;
        this.image = image;
        this.replicas = replicas;
    }

    @Override
    protected ErrorCode authorize(Request<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> request) {
        return request.rights().checkCluster(ALTER);
    }

    @Override
    public void handle(Request<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> request) {
        TreeMap<TopicPartition, String> paths = new TreeMap<>();
        request.body()
                .dirs()
                .forEach(dir -> dir.topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(partition ->
                                        paths.put(new TopicPartition(topic.name(), partition), dir.path()))));
        TreeMap<String, AlterReplicaLogDirTopicResult> results = new TreeMap<>();
        paths.forEach((replica, path) -> results.computeIfAbsent(
                        replica.topic(), name -> new AlterReplicaLogDirTopicResult().topicName(name))
                .partitions()
                .add(result(replica.partition(), move(path, replica))));
        request.respond(new AlterReplicaLogDirsResponse().results(List.copyOf(results.values())));
    }

    private ErrorCode move(String path, TopicPartition replica) {
        if (!path.equals(logDir.path())) {
            return ErrorCode.LOG_DIR_NOT_FOUND;
        }
        if (replicas.view(replica).isPresent()) {
            return ErrorCode.NONE;
        }
        return image.get().partition(replica).isPresent()
                ? ErrorCode.REPLICA_NOT_AVAILABLE
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static AlterReplicaLogDirPartitionResult result(int partition, ErrorCode error) {
        return new AlterReplicaLogDirPartitionResult().partitionIndex(partition).errorCode(error.code());
    }

    @Override
    public Optional<AlterReplicaLogDirsResponse> errorResponse(
            AlterReplicaLogDirsRequest request, short version, ErrorCode error) {
        return Optional.of(new AlterReplicaLogDirsResponse()
                .results(request.dirs().stream()
                        .flatMap(dir -> dir.topics().stream())
                        .map(topic -> new AlterReplicaLogDirTopicResult()
                                .topicName(topic.name())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> result(partition, error))
                                        .toList()))
                        .toList()));
    }
}
