package io.embeddedcluster.internal.kafka.handler.topics;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE_CONFIGS;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.controller.NewTopic;
import io.embeddedcluster.internal.kafka.controller.NewTopicResult;
import io.embeddedcluster.internal.kafka.controller.TopicAdmin;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRequestHandler;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsRequest.CreatableTopic;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsResponse;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets the controller create topics.
 *
 * <p>Served versions: 2–7 (Apache Kafka 4.4: 2–7).
 * <ul>
 *   <li>4: partition count and replication factor can be the broker's defaults
 *   <li>5: the response contains the configs of the new topic
 *   <li>6: THROTTLING_QUOTA_EXCEEDED
 *   <li>7: the response contains the topic id
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-525+-+Return+topic+metadata+and+configs+in+CreateTopics+response
 *     KIP-525
 */
public final class CreateTopicsHandler extends ControllerRequestHandler<CreateTopicsRequest, CreateTopicsResponse> {

    private final TopicAdmin topicAdmin;

    public CreateTopicsHandler(TopicAdmin topicAdmin, ControllerRoute route) {
        super(ApiKey.CREATE_TOPICS, CreateTopicsRequest.TYPE, CreateTopicsResponse.TYPE, route);
        this.topicAdmin = topicAdmin;
    }

    @Override
    protected IntStream errors(CreateTopicsResponse response) {
        return response.topics().stream().mapToInt(CreatableTopicResult::errorCode);
    }

    @Override
    protected void serve(
            Request<CreateTopicsRequest, CreateTopicsResponse> request, Consumer<CreateTopicsResponse> respond) {
        CreateTopicsRequest body = request.body();
        List<NewTopic> allowed = new ArrayList<>();
        List<NewTopicResult.Refused> refused = new ArrayList<>();
        for (CreatableTopic topic : body.topics()) {
            if (request.rights().refusesCreation(topic.name()) && isNamedOnce(topic, body)) {
                refused.add(new NewTopicResult.Refused(
                        topic.name(), new ApiError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, "Authorization failed.")));
            } else {
                allowed.add(newTopic(topic));
            }
        }
        topicAdmin.createTopics(
                allowed,
                body.validateOnly(),
                Duration.ofMillis(body.timeoutMs()),
                partitions -> request.meter().admitsMutation(partitions, request.version() >= 6),
                request.later(results -> respond.accept(response(results, refused, request.rights()))));
    }

    /** A topic that is named twice is refused for this reason, whatever the rights are. */
    private static boolean isNamedOnce(CreatableTopic topic, CreateTopicsRequest request) {
        return request.topics().stream()
                        .filter(other -> other.name().equals(topic.name()))
                        .count()
                == 1;
    }

    private static NewTopic newTopic(CreatableTopic topic) {
        return new NewTopic(
                topic.name(),
                topic.numPartitions(),
                topic.replicationFactor(),
                topic.assignments().stream()
                        .map(each -> new NewTopic.Assignment(each.partitionIndex(), each.brokerIds()))
                        .toList(),
                topic.configs().stream()
                        .map(each -> new NewTopic.Setting(each.name(), each.value()))
                        .toList());
    }

    private static CreateTopicsResponse response(
            List<NewTopicResult> results, List<NewTopicResult.Refused> refused, Rights rights) {
        CreateTopicsResponse response = new CreateTopicsResponse();
        Stream.concat(results.stream(), refused.stream().map(topic -> withErrorOfRequest(topic, results)))
                .forEach(result -> response.topics()
                        .add(result.fold(topic -> created(topic, rights), CreateTopicsHandler::refused)));
        return response;
    }

    /** Observed: if the allowed topics have too many partitions, broker 4.4 returns this error for the other topics too. */
    private static NewTopicResult withErrorOfRequest(NewTopicResult.Refused topic, List<NewTopicResult> results) {
        for (NewTopicResult result : results) {
            if (result instanceof NewTopicResult.Refused other && other.error().error() == ErrorCode.POLICY_VIOLATION) {
                return new NewTopicResult.Refused(topic.name(), other.error());
            }
        }
        return topic;
    }

    private static CreatableTopicResult created(NewTopicResult.Created topic, Rights rights) {
        if (!rights.allows(DESCRIBE_CONFIGS, TOPIC, topic.name())) {
            // KIP-525: the topic is created, but the client does not learn its settings.
            return new CreatableTopicResult()
                    .name(topic.name())
                    .topicId(topic.topicId())
                    .errorMessage(null)
                    .topicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        }
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        topic.config().forEach((name, value) -> {
            if (value.text() != null) {
                configs.add(new CreatableTopicConfigs()
                        .name(name)
                        .value(value.text())
                        .configSource(value.source().code()));
            }
        });
        return new CreatableTopicResult()
                .name(topic.name())
                .topicId(topic.topicId())
                .errorMessage(null)
                .numPartitions(topic.partitionCount())
                .replicationFactor((short) topic.replicationFactor())
                .configs(configs);
    }

    private static CreatableTopicResult refused(NewTopicResult.Refused topic) {
        return new CreatableTopicResult()
                .name(topic.name())
                .topicId(Uuid.ZERO)
                .errorCode(topic.error().error().code())
                .errorMessage(topic.error().message())
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .configs(new ArrayList<>());
    }

    @Override
    public Optional<CreateTopicsResponse> errorResponse(CreateTopicsRequest request, short version, ErrorCode error) {
        CreateTopicsResponse response = new CreateTopicsResponse();
        request.topics()
                .forEach(topic -> response.topics()
                        .add(new CreateTopicsResponse.CreatableTopicResult()
                                .name(topic.name())
                                .errorCode(error.code())
                                .errorMessage(null)));
        return Optional.of(response);
    }
}
