package io.embeddedcluster.internal.kafka.handler.partitions;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;

import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRequestHandler;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ListPartitionReassignmentsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import io.embeddedcluster.internal.kafka.wire.message.ListPartitionReassignmentsResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.embeddedcluster.internal.kafka.wire.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists the running reassignments of partitions, as the controller knows them.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-455%3A+Create+an+Administrative+API+for+Replica+Reassignment KIP-455
 */
public final class ListPartitionReassignmentsHandler
        extends ControllerRequestHandler<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse> {

    private final Supplier<MetadataImage> image;

    ListPartitionReassignmentsHandler(Supplier<MetadataImage> image, ControllerRoute forwarding) {
        super(
                ApiKey.LIST_PARTITION_REASSIGNMENTS,
                ListPartitionReassignmentsRequest.TYPE,
                ListPartitionReassignmentsResponse.TYPE,
                forwarding);
        this.image = image;
    }

    @Override
    protected ErrorCode authorize(
            Request<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse> request) {
        return request.rights().checkCluster(DESCRIBE);
    }

    @Override
    protected void serve(
            Request<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse> asked,
            Consumer<ListPartitionReassignmentsResponse> respond) {
        ListPartitionReassignmentsRequest request = asked.body();
        MetadataImage known = image.get();
        List<ListPartitionReassignmentsTopics> named = request.topics();
        Stream<OngoingTopicReassignment> topics = named == null
                ? known.topics().values().stream().map(topic -> ongoing(topic, topic.partitions()))
                : named.stream()
                        .flatMap(wanted -> known.topic(wanted.name()).stream()
                                .map(topic -> ongoing(
                                        topic,
                                        wanted.partitionIndexes().stream()
                                                .flatMap(number -> topic.partition(number).stream())
                                                .toList())));
        respond.accept(new ListPartitionReassignmentsResponse()
                .errorMessage(null)
                .topics(topics.filter(topic -> !topic.partitions().isEmpty()).toList()));
    }

    @Override
    protected IntStream errors(ListPartitionReassignmentsResponse response) {
        return IntStream.of(response.errorCode());
    }

    private static OngoingTopicReassignment ongoing(TopicImage topic, List<PartitionImage> partitions) {
        return new OngoingTopicReassignment()
                .name(topic.name())
                .partitions(partitions.stream()
                        .filter(partition -> partition.reassignment().isUnderWay())
                        .map(partition -> new OngoingPartitionReassignment()
                                .partitionIndex(partition.partition())
                                .replicas(partition.replicas())
                                .addingReplicas(partition.reassignment().adding())
                                .removingReplicas(partition.reassignment().removing()))
                        .toList());
    }

    @Override
    public Optional<ListPartitionReassignmentsResponse> errorResponse(
            ListPartitionReassignmentsRequest request, short version, ErrorCode error) {
        List<ListPartitionReassignmentsTopics> named = request.topics();
        return Optional.of(new ListPartitionReassignmentsResponse()
                .errorCode(error.code())
                .errorMessage(null)
                .topics((named == null ? List.<ListPartitionReassignmentsTopics>of() : named)
                        .stream()
                                .map(topic -> new OngoingTopicReassignment()
                                        .name(topic.name())
                                        .partitions(topic.partitionIndexes().stream()
                                                .map(partition ->
                                                        new OngoingPartitionReassignment().partitionIndex(partition))
                                                .toList()))
                                .toList()));
    }
}
