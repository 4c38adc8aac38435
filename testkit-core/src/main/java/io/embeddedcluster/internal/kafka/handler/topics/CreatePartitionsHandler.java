package io.embeddedcluster.internal.kafka.handler.topics;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.controller.TopicAlterer;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.CreatePartitionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.embeddedcluster.internal.kafka.wire.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.embeddedcluster.internal.kafka.wire.message.CreatePartitionsResponse;
import io.embeddedcluster.internal.kafka.wire.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Adds partitions to topics.
 *
 * <p>Served versions: 0–3 (Apache Kafka 4.4: 0–3).
 * <ul>
 *   <li>3: THROTTLING_QUOTA_EXCEEDED
 * </ul>
 */
public final class CreatePartitionsHandler extends RequestHandler<CreatePartitionsRequest, CreatePartitionsResponse> {

    private final TopicAlterer alterer;

    CreatePartitionsHandler(TopicAlterer alterer) {
        super(ApiKey.CREATE_PARTITIONS, CreatePartitionsRequest.TYPE);
        this.alterer = alterer;
    }

    @Override
    public void handle(Request<CreatePartitionsRequest, CreatePartitionsResponse> request) {
        SortedMap<String, List<CreatePartitionsTopic>> byName = new TreeMap<>();
        request.body()
                .topics()
                .forEach(topic -> byName.computeIfAbsent(topic.name(), name -> new ArrayList<>())
                        .add(topic));
        request.respondToEach(
                List.copyOf(byName.values()),
                (List<CreatePartitionsTopic> named, Consumer<CreatePartitionsTopicResult> done) ->
                        addPartitions(named, request, result -> done.accept(result(named.get(0), result))),
                results -> new CreatePartitionsResponse().results(results));
    }

    private void addPartitions(
            List<CreatePartitionsTopic> named,
            Request<CreatePartitionsRequest, CreatePartitionsResponse> request,
            Consumer<ApiError> callback) {
        CreatePartitionsTopic topic = named.get(0);
        if (named.size() > 1) {
            callback.accept(new ApiError(ErrorCode.INVALID_REQUEST, "Duplicate topic name."));
        } else if (request.rights().refuses(ALTER, TOPIC, topic.name())) {
            callback.accept(new ApiError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null));
        } else {
            alterer.addPartitions(
                    topic.name(),
                    topic.count(),
                    assignments(topic),
                    request.body().validateOnly(),
                    partitions -> request.meter().admitsMutation(partitions, request.version() >= 3),
                    callback);
        }
    }

    private static Optional<List<List<Integer>>> assignments(CreatePartitionsTopic topic) {
        return Optional.ofNullable(topic.assignments())
                .map(assignments -> assignments.stream()
                        .map(CreatePartitionsAssignment::brokerIds)
                        .toList());
    }

    private static CreatePartitionsTopicResult result(CreatePartitionsTopic topic, ApiError result) {
        return new CreatePartitionsTopicResult()
                .name(topic.name())
                .errorCode(result.error().code())
                .errorMessage(result.message());
    }

    @Override
    public Optional<CreatePartitionsResponse> errorResponse(
            CreatePartitionsRequest request, short version, ErrorCode error) {
        return Optional.of(new CreatePartitionsResponse()
                .results(request.topics().stream()
                        .map(topic -> result(topic, new ApiError(error, null)))
                        .toList()));
    }
}
