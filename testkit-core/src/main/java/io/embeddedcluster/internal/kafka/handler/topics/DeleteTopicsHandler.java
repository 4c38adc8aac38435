package io.embeddedcluster.internal.kafka.handler.topics;

import static io.embeddedcluster.internal.kafka.acl.Operation.DELETE;
import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.controller.TopicAdmin;
import io.embeddedcluster.internal.kafka.controller.TopicDeletionResult;
import io.embeddedcluster.internal.kafka.controller.TopicReference;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRequestHandler;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DeleteTopicsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteTopicsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DeleteTopicsResponse.DeletableTopicResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets the controller delete topics.
 *
 * <p>Served versions: 1–6 (Apache Kafka 4.4: 1–6).
 * <ul>
 *   <li>3: TOPIC_DELETION_DISABLED; before, INVALID_REQUEST
 *   <li>5: a message with each error; THROTTLING_QUOTA_EXCEEDED
 *   <li>6: the request names topics by id
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-516%3A+Topic+Identifiers KIP-516
 */
public final class DeleteTopicsHandler extends ControllerRequestHandler<DeleteTopicsRequest, DeleteTopicsResponse> {

    private final TopicAdmin topicAdmin;
    private final Supplier<MetadataImage> image;

    public DeleteTopicsHandler(TopicAdmin topicAdmin, Supplier<MetadataImage> image, ControllerRoute route) {
        super(ApiKey.DELETE_TOPICS, DeleteTopicsRequest.TYPE, DeleteTopicsResponse.TYPE, route);
        this.topicAdmin = topicAdmin;
        this.image = image;
    }

    @Override
    protected IntStream errors(DeleteTopicsResponse response) {
        return response.responses().stream().mapToInt(DeletableTopicResult::errorCode);
    }

    @Override
    protected void serve(
            Request<DeleteTopicsRequest, DeleteTopicsResponse> request, Consumer<DeleteTopicsResponse> respond) {
        DeleteTopicsRequest body = request.body();
        List<TopicReference> named = references(body);
        List<TopicReference> allowed = new ArrayList<>();
        List<TopicDeletionResult> refused = new ArrayList<>();
        for (TopicReference topic : named) {
            // A topic that is named twice is refused for this reason, whatever the rights are.
            refusal(topic, request.rights())
                    .filter(_ -> Collections.frequency(named, topic) == 1)
                    .ifPresentOrElse(refused::add, () -> allowed.add(topic));
        }
        topicAdmin.deleteTopics(
                allowed,
                Duration.ofMillis(body.timeoutMs()),
                partitions -> request.meter().admitsMutation(partitions, request.version() >= 5),
                request.later(results -> respond.accept(response(
                        Stream.concat(results.stream(), refused.stream()).toList(), request.versionOfClient()))));
    }

    /** A client without the right to describe a topic learns neither whether it exists, nor the name that belongs to an id. */
    private Optional<TopicDeletionResult> refusal(TopicReference topic, Rights rights) {
        String name = topic.nameOrNull();
        boolean isById = !topic.topicId().equals(Uuid.ZERO);
        if (rights.allowsOnCluster(DELETE) || (name != null && isById)) {
            return Optional.empty();
        }
        ApiError error = new ApiError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null);
        if (name == null) {
            return image.get()
                    .topic(topic.topicId())
                    .map(TopicImage::name)
                    .filter(found -> rights.refuses(DELETE, TOPIC, found))
                    .map(found -> new TopicDeletionResult(
                            rights.allows(DESCRIBE, TOPIC, found) ? found : null, topic.topicId(), error));
        }
        boolean isRefused = (image.get().topic(name).isPresent() && rights.refuses(DELETE, TOPIC, name))
                || rights.refuses(DESCRIBE, TOPIC, name);
        return isRefused ? Optional.of(new TopicDeletionResult(name, Uuid.ZERO, error)) : Optional.empty();
    }

    private static List<TopicReference> references(DeleteTopicsRequest body) {
        List<TopicReference> references = new ArrayList<>();
        body.topicNames().forEach(name -> references.add(new TopicReference(name, Uuid.ZERO)));
        body.topics().forEach(topic -> references.add(new TopicReference(topic.name(), topic.topicId())));
        return references;
    }

    private static DeleteTopicsResponse response(List<TopicDeletionResult> results, short version) {
        DeleteTopicsResponse response = new DeleteTopicsResponse();
        results.forEach(result -> response.responses()
                .add(new DeletableTopicResult()
                        .name(result.nameOrNull())
                        .topicId(result.topicId())
                        .errorCode(error(result.error().error(), version).code())
                        .errorMessage(result.error().message())));
        return response;
    }

    private static ErrorCode error(ErrorCode error, short version) {
        return error == ErrorCode.TOPIC_DELETION_DISABLED && version < 3 ? ErrorCode.INVALID_REQUEST : error;
    }

    @Override
    public Optional<DeleteTopicsResponse> errorResponse(DeleteTopicsRequest request, short version, ErrorCode error) {
        DeleteTopicsResponse response = new DeleteTopicsResponse();
        // Until version 5 the request contains names. Since version 6 each topic has a name or an id.
        request.topicNames()
                .forEach(name -> response.responses()
                        .add(new DeleteTopicsResponse.DeletableTopicResult()
                                .name(name)
                                .errorCode(error.code())));
        request.topics()
                .forEach(topic -> response.responses()
                        .add(new DeleteTopicsResponse.DeletableTopicResult()
                                .name(topic.name())
                                .topicId(topic.topicId())
                                .errorCode(error.code())));
        return Optional.of(response);
    }
}
