package io.embeddedcluster.internal.kafka.handler.configs;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE_CONFIGS;

import io.embeddedcluster.internal.config.ConfigType;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.ClientMetricsConfig;
import io.embeddedcluster.internal.kafka.config.ConfigDocumentation;
import io.embeddedcluster.internal.kafka.config.ConfigEntry;
import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.config.ListenerConfigs;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Returns the configs of topics, groups, client metrics and this broker, with the source of each value.
 *
 * <p>Served versions: 1–4 (Apache Kafka 4.4: 1–4).
 *
 * <p>Not modelled: configs of loggers.
 */
public final class DescribeConfigsHandler extends RequestHandler<DescribeConfigsRequest, DescribeConfigsResponse> {

    private final BrokerRegistration broker;
    private final Supplier<BrokerConfig> config;
    private final ShownMetadata image;

    DescribeConfigsHandler(BrokerRegistration broker, Supplier<BrokerConfig> config, ShownMetadata image) {
        super(ApiKey.DESCRIBE_CONFIGS, DescribeConfigsRequest.TYPE);
        this.broker = broker;
        this.config = config;
        this.image = image;
    }

    @Override
    public void handle(Request<DescribeConfigsRequest, DescribeConfigsResponse> request) {
        DescribeConfigsRequest body = request.body();
        if (!body.resources().stream().allMatch(resource -> ResourceType.isKnown(resource.resourceType()))) {
            request.refuse(ErrorCode.INVALID_REQUEST); // as in Kafka, for the whole request
            return;
        }
        MetadataImage known = image.to(request.context().clientId());
        request.respond(new DescribeConfigsResponse()
                .results(body.resources().stream()
                        .map(resource -> describe(resource, body, request.rights(), known))
                        .toList()));
    }

    private DescribeConfigsResult describe(
            DescribeConfigsResource resource, DescribeConfigsRequest request, Rights rights, MetadataImage known) {
        String name = resource.resourceName();
        ErrorCode refusal = new ConfigResource(resource.resourceType(), name).check(DESCRIBE_CONFIGS, rights);
        if (refusal != ErrorCode.NONE) {
            return refuse(resource, refusal, null);
        }
        return switch (resource.resourceType()) {
            case ResourceType.TOPIC -> {
                Optional<TopicImage> topic = known.topic(name);
                yield topic.isEmpty()
                        ? refuse(resource, TopicName.errorIfMissing(name), null)
                        : shown(
                                resource,
                                TopicConfig.of(topic.get().config(), config.get())
                                        .entries(config.get()),
                                request);
            }
            case ResourceType.BROKER -> {
                if (name.isEmpty()) {
                    yield shown(resource, config.get().entriesForAllBrokers(), request);
                }
                int nodeId = broker.nodeId();
                yield name.equals(Integer.toString(nodeId))
                        ? shown(
                                resource,
                                ListenerConfigs.addTo(config.get().entries(), broker.host(), broker.ports()),
                                request)
                        : refuse(
                                resource,
                                ErrorCode.INVALID_REQUEST,
                                "Unexpected broker id, expected " + nodeId + " or empty string, but received " + name);
            }
            case ResourceType.GROUP ->
                name.isEmpty()
                        ? refuse(resource, ErrorCode.INVALID_REQUEST, "Group name must not be empty")
                        : shown(resource, GroupConfig.entries(known.configs().group(name), config.get()), request);
            case ResourceType.CLIENT_METRICS -> {
                SortedMap<String, String> set = known.configs().clientMetrics(name);
                yield name.isEmpty()
                        ? refuse(
                                resource,
                                ErrorCode.INVALID_REQUEST,
                                "Client metrics subscription name must not be empty")
                        : shown(resource, ClientMetricsConfig.entries(set), request);
            }
            default -> refuse(resource, ErrorCode.INVALID_REQUEST, ResourceType.refusal(resource.resourceType()));
        };
    }

    private static DescribeConfigsResult shown(
            DescribeConfigsResource resource, List<ConfigEntry> configs, DescribeConfigsRequest request) {
        List<String> wanted = resource.configurationKeys();
        return refuse(resource, ErrorCode.NONE, null)
                .configs(configs.stream()
                        .filter(each -> wanted == null || wanted.isEmpty() || wanted.contains(each.name()))
                        .map(each -> new DescribeConfigsResourceResult()
                                .name(each.name())
                                .value(each.value())
                                .readOnly(each.isReadOnly())
                                .configSource(each.source().code())
                                .configType(code(each.type()))
                                .documentation(
                                        request.includeDocumentation() ? ConfigDocumentation.of(each.name()) : null)
                                .synonyms(
                                        request.includeSynonyms()
                                                ? each.synonyms().stream()
                                                        .map(synonym -> new DescribeConfigsSynonym()
                                                                .name(synonym.name())
                                                                .value(synonym.value())
                                                                .source(synonym.source()
                                                                        .code()))
                                                        .toList()
                                                : List.of()))
                        .toList());
    }

    private static byte code(ConfigType type) {
        return switch (type) {
            case BOOLEAN -> 1;
            case STRING -> 2;
            case INT -> 3;
            case SHORT -> 4;
            case LONG -> 5;
            case DOUBLE -> 6;
            case LIST -> 7;
        };
    }

    private static DescribeConfigsResult refuse(
            DescribeConfigsResource resource, ErrorCode error, @Nullable String message) {
        return new DescribeConfigsResult()
                .resourceType(resource.resourceType())
                .resourceName(resource.resourceName())
                .errorCode(error.code())
                .errorMessage(message);
    }

    @Override
    public Optional<DescribeConfigsResponse> errorResponse(
            DescribeConfigsRequest request, short version, ErrorCode error) {
        return Optional.of(new DescribeConfigsResponse()
                .results(request.resources().stream()
                        .map(resource -> refuse(resource, error, null))
                        .toList()));
    }
}
