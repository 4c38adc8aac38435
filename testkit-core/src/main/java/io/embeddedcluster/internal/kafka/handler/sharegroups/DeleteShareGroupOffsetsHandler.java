package io.embeddedcluster.internal.kafka.handler.sharegroups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DELETE;
import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes the states that a share group without members has for some topics.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 */
public final class DeleteShareGroupOffsetsHandler
        extends RequestHandler<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> {

    private final ShareGroupHandlers broker;

    DeleteShareGroupOffsetsHandler(ShareGroupHandlers broker) {
        super(ApiKey.DELETE_SHARE_GROUP_OFFSETS, DeleteShareGroupOffsetsRequest.TYPE);
        this.broker = broker;
    }

    @Override
    protected ErrorCode authorize(Request<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> request) {
        return broker.authorize(request.rights(), DELETE, request.body().groupId());
    }

    @Override
    public void handle(Request<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> request) {
        List<DeleteShareGroupOffsetsResponseTopic> topics = new ArrayList<>();
        Map<Uuid, String> chosen = new LinkedHashMap<>();
        for (var topic : request.body().topics()) {
            String name = topic.topicName();
            if (request.rights().refuses(READ, TOPIC, name)) {
                topics.add(result(name, ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            } else {
                broker.image()
                        .topic(name)
                        .ifPresentOrElse(
                                found -> chosen.put(found.topicId(), name),
                                () -> topics.add(result(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)));
            }
        }
        Consumer<Map<Uuid, ErrorCode>> answer = errors -> {
            chosen.forEach((topicId, name) -> topics.add(
                    errors.containsKey(topicId)
                            ? result(name, errors.get(topicId)).topicId(topicId)
                            : result(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                                    .errorMessage("There is no offset information to delete.")));
            request.respond(new DeleteShareGroupOffsetsResponse().responses(topics));
        };
        broker.use(
                request.body().groupId(),
                false,
                group -> group.partitions()
                        .delete(
                                chosen::containsKey,
                                request.later(result -> result.ifPresentOrElse(answer, request::refuse))),
                error -> request.respond(refused(error)));
    }

    private static DeleteShareGroupOffsetsResponseTopic result(String topic, ErrorCode error) {
        return new DeleteShareGroupOffsetsResponseTopic().topicName(topic).errorCode(error.code());
    }

    private static DeleteShareGroupOffsetsResponse refused(ApiError error) {
        return new DeleteShareGroupOffsetsResponse()
                .errorCode(error.error().code())
                .errorMessage(error.message());
    }

    @Override
    public Optional<DeleteShareGroupOffsetsResponse> errorResponse(
            DeleteShareGroupOffsetsRequest request, short version, ErrorCode error) {
        return Optional.of(refused(new ApiError(error, null)));
    }
}
