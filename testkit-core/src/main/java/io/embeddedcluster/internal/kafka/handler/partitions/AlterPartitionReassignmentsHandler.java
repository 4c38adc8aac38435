package io.embeddedcluster.internal.kafka.handler.partitions;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;

import io.embeddedcluster.internal.kafka.controller.Reassignments;
import io.embeddedcluster.internal.kafka.controller.ReplicaTarget;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRequestHandler;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsResponse;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Starts or cancels the reassignment of partitions to other brokers.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>1: the client can forbid changes of the replication factor
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-455%3A+Create+an+Administrative+API+for+Replica+Reassignment KIP-455
 */
public final class AlterPartitionReassignmentsHandler
        extends ControllerRequestHandler<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse> {

    private final Reassignments reassignments;

    AlterPartitionReassignmentsHandler(Reassignments reassignments, ControllerRoute forwarding) {
        super(
                ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                AlterPartitionReassignmentsRequest.TYPE,
                AlterPartitionReassignmentsResponse.TYPE,
                forwarding);
        this.reassignments = reassignments;
    }

    @Override
    protected ErrorCode authorize(
            Request<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse> request) {
        return request.rights().checkCluster(ALTER);
    }

    @Override
    protected void serve(
            Request<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse> asked,
            Consumer<AlterPartitionReassignmentsResponse> respond) {
        AlterPartitionReassignmentsRequest request = asked.body();
        List<ReplicaTarget> targets = request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new ReplicaTarget(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                Optional.ofNullable(partition.replicas()))))
                .toList();
        reassignments.alter(
                targets,
                request.allowReplicationFactorChange(),
                results -> respond.accept(response(request, results.iterator()::next)
                        // Observed in Kafka 4.4: if the request has no topics, this field is always true.
                        .allowReplicationFactorChange(
                                request.topics().isEmpty() || request.allowReplicationFactorChange())));
    }

    @Override
    protected IntStream errors(AlterPartitionReassignmentsResponse response) {
        return IntStream.concat(
                IntStream.of(response.errorCode()),
                response.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToInt(ReassignablePartitionResponse::errorCode));
    }

    /** Returns a response that takes the error of each partition from the supplier. */
    private static AlterPartitionReassignmentsResponse response(
            AlterPartitionReassignmentsRequest request, Supplier<ErrorCode> errors) {
        return new AlterPartitionReassignmentsResponse()
                .errorMessage(null)
                .responses(request.topics().stream()
                        .map(topic -> new ReassignableTopicResponse()
                                .name(topic.name())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> new ReassignablePartitionResponse()
                                                .partitionIndex(partition.partitionIndex())
                                                .errorCode(errors.get().code())
                                                .errorMessage(null))
                                        .toList()))
                        .toList());
    }

    @Override
    public Optional<AlterPartitionReassignmentsResponse> errorResponse(
            AlterPartitionReassignmentsRequest request, short version, ErrorCode error) {
        return Optional.of(response(request, () -> error).errorCode(error.code()));
    }
}
