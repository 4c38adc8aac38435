package io.embeddedcluster.internal.kafka.handler.partitions;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;

import io.embeddedcluster.internal.kafka.controller.ElectionType;
import io.embeddedcluster.internal.kafka.controller.LeaderElections;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRequestHandler;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ElectLeadersRequest;
import io.embeddedcluster.internal.kafka.wire.message.ElectLeadersRequest.TopicPartitions;
import io.embeddedcluster.internal.kafka.wire.message.ElectLeadersResponse;
import io.embeddedcluster.internal.kafka.wire.message.ElectLeadersResponse.PartitionResult;
import io.embeddedcluster.internal.kafka.wire.message.ElectLeadersResponse.ReplicaElectionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Elects leaders when an administrator requests it.
 *
 * <p>Served versions: 0–2 (Apache Kafka 4.4: 0–2).
 * <ul>
 *   <li>0: only preferred leaders
 *   <li>1: also unclean elections, and an error for the whole request (KIP-460)
 * </ul>
 *
 * <p>A request without partitions means all partitions. Its response leaves out partitions that need no election.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-460%3A+Admin+Leader+Election+RPC KIP-460
 */
public final class ElectLeadersHandler extends ControllerRequestHandler<ElectLeadersRequest, ElectLeadersResponse> {

    private static final short FIRST_VERSION_WITH_ERROR = 1;

    private final Supplier<MetadataImage> image;
    private final LeaderElections elections;

    ElectLeadersHandler(Supplier<MetadataImage> image, LeaderElections elections, ControllerRoute forwarding) {
        super(ApiKey.ELECT_LEADERS, ElectLeadersRequest.TYPE, ElectLeadersResponse.TYPE, forwarding);
        this.image = image;
        this.elections = elections;
    }

    @Override
    protected ErrorCode authorize(Request<ElectLeadersRequest, ElectLeadersResponse> request) {
        return request.rights().checkCluster(ALTER);
    }

    @Override
    protected void serve(
            Request<ElectLeadersRequest, ElectLeadersResponse> asked, Consumer<ElectLeadersResponse> respond) {
        ElectLeadersRequest request = asked.body();
        List<TopicPartitions> named = request.topicPartitions();
        Optional<ElectionType> type = ElectionType.of(request.electionType());
        if (named != null && named.isEmpty()) {
            respond.accept(new ElectLeadersResponse());
            return;
        }
        if (type.isEmpty()) {
            respond.accept(errorResponse(request, highestVersion(), ErrorCode.INVALID_REQUEST)
                    .orElseThrow());
            return;
        }
        List<TopicPartitions> wanted = named == null ? all(image.get()) : named;
        List<TopicPartition> partitions = new ArrayList<>();
        wanted.forEach(topic ->
                topic.partitions().forEach(partition -> partitions.add(new TopicPartition(topic.topic(), partition))));
        elections.elect(
                type.get(),
                partitions,
                Duration.ofMillis(request.timeoutMs()),
                results -> respond.accept(
                        new ElectLeadersResponse().replicaElectionResults(results(wanted, results, named == null))));
    }

    @Override
    protected IntStream errors(ElectLeadersResponse response) {
        return IntStream.concat(
                IntStream.of(response.errorCode()),
                response.replicaElectionResults().stream()
                        .flatMap(topic -> topic.partitionResult().stream())
                        .mapToInt(PartitionResult::errorCode));
    }

    private static List<TopicPartitions> all(MetadataImage image) {
        return image.topics().values().stream()
                .map(topic -> new TopicPartitions()
                        .topic(topic.name())
                        .partitions(topic.partitions().stream()
                                .map(partition -> partition.partition())
                                .toList()))
                .toList();
    }

    private static List<ReplicaElectionResult> results(
            List<TopicPartitions> topics, SortedMap<TopicPartition, ErrorCode> errors, boolean omitsUnneeded) {
        SortedMap<TopicPartition, ErrorCode> shown = new TreeMap<>(errors);
        if (omitsUnneeded) {
            shown.values().removeIf(error -> error == ErrorCode.ELECTION_NOT_NEEDED);
        }
        return results(topics, id -> Optional.ofNullable(shown.get(id)));
    }

    private static List<ReplicaElectionResult> results(
            List<TopicPartitions> topics, Function<TopicPartition, Optional<ErrorCode>> errorOf) {
        return topics.stream()
                .map(topic -> new ReplicaElectionResult()
                        .topic(topic.topic())
                        .partitionResult(topic.partitions().stream()
                                .flatMap(partition -> errorOf
                                        .apply(new TopicPartition(topic.topic(), partition))
                                        .map(error -> new PartitionResult()
                                                .partitionId(partition)
                                                .errorCode(error.code())
                                                .errorMessage(null))
                                        .stream())
                                .toList()))
                .toList();
    }

    @Override
    public Optional<ElectLeadersResponse> errorResponse(ElectLeadersRequest request, short version, ErrorCode error) {
        List<TopicPartitions> named = request.topicPartitions();
        ElectLeadersResponse response = new ElectLeadersResponse()
                .replicaElectionResults(named == null ? List.of() : results(named, id -> Optional.of(error)));
        return Optional.of(version < FIRST_VERSION_WITH_ERROR ? response : response.errorCode(error.code()));
    }
}
