package io.embeddedcluster.internal.kafka.handler.configs;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigType;
import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsResponse;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Changes single configs of topics, brokers, groups and client metrics: sets them, deletes them, or changes elements of a list.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 *
 * <p>Not modelled: configs of loggers.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-339%3A+Create+a+new+IncrementalAlterConfigs+API KIP-339
 */
public final class IncrementalAlterConfigsHandler
        extends RequestHandler<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> {

    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    private final ResourceAlterer alterer;

    IncrementalAlterConfigsHandler(ResourceAlterer alterer) {
        super(ApiKey.INCREMENTAL_ALTER_CONFIGS, IncrementalAlterConfigsRequest.TYPE);
        this.alterer = alterer;
    }

    @Override
    public void handle(Request<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> request) {
        boolean validateOnly = request.body().validateOnly();
        Set<ConfigResource> repeated = ConfigResource.repeated(request.body().resources().stream()
                .map(IncrementalAlterConfigsHandler::named)
                .toList());
        request.respondToEach(
                request.body().resources(),
                (AlterConfigsResource resource, Consumer<AlterConfigsResourceResponse> done) -> alterer.alter(
                        change(resource, repeated),
                        validateOnly,
                        request.rights(),
                        result -> done.accept(result(resource, result))),
                results -> new IncrementalAlterConfigsResponse().responses(results));
    }

    private static ConfigResource named(AlterConfigsResource resource) {
        return new ConfigResource(resource.resourceType(), resource.resourceName());
    }

    private static ResourceChange change(AlterConfigsResource resource, Set<ConfigResource> repeated) {
        List<AlterableConfig> configs = resource.configs();
        return new ResourceChange(
                named(resource),
                repeated.contains(named(resource)),
                configs.stream().map(AlterableConfig::name).toList(),
                configs.stream()
                        .filter(config -> config.configOperation() != DELETE && config.value() == null)
                        .map(AlterableConfig::name)
                        .toList(),
                present -> {
                    SortedMap<String, String> next = new TreeMap<>(present);
                    configs.forEach(config -> apply(resource.resourceType(), config, next));
                    return next;
                });
    }

    private static void apply(byte resourceType, AlterableConfig change, SortedMap<String, String> config) {
        String name = change.name();
        switch (change.configOperation()) {
            case SET -> config.put(name, Objects.requireNonNull(change.value()));
            case DELETE -> config.remove(name);
            case APPEND, SUBTRACT -> {
                ConfigDefinition list = definition(resourceType, name)
                        .filter(definition -> definition.type() == ConfigType.LIST)
                        .orElseThrow(() -> new InvalidConfigException(
                                "Config value " + (change.configOperation() == APPEND ? "append" : "subtract")
                                        + " is not allowed for config key: " + name));
                String present = config.getOrDefault(name, Objects.requireNonNullElse(list.defaultText(), ""));
                LinkedHashSet<String> elements = new LinkedHashSet<>(elements(present));
                List<String> changed = elements(Objects.requireNonNull(change.value()));
                if (change.configOperation() == APPEND) {
                    elements.addAll(changed);
                } else {
                    elements.removeAll(changed);
                }
                config.put(name, String.join(",", elements));
            }
            default ->
                throw new InvalidConfigException("Unknown operation " + change.configOperation() + " for config " + name
                        + " (expected: 0 to 3)");
        }
    }

    private static Optional<ConfigDefinition> definition(byte resourceType, String name) {
        return switch (resourceType) {
            case ResourceType.TOPIC -> TopicConfig.definition(name);
            case ResourceType.GROUP -> GroupConfig.definition(name);
            // Observed: broker 4.4 does not know that configs of client metrics are lists.
            case ResourceType.CLIENT_METRICS -> Optional.empty();
            default -> BrokerConfig.definition(name);
        };
    }

    private static List<String> elements(String list) {
        return list.isBlank() ? List.of() : List.of(list.strip().split("\\s*,\\s*"));
    }

    private static AlterConfigsResourceResponse result(AlterConfigsResource resource, ApiError result) {
        return new AlterConfigsResourceResponse()
                .resourceType(resource.resourceType())
                .resourceName(resource.resourceName())
                .errorCode(result.error().code())
                .errorMessage(result.message());
    }

    @Override
    public Optional<IncrementalAlterConfigsResponse> errorResponse(
            IncrementalAlterConfigsRequest request, short version, ErrorCode error) {
        return Optional.of(new IncrementalAlterConfigsResponse()
                .responses(request.resources().stream()
                        .map(resource -> result(resource, new ApiError(error, null)))
                        .toList()));
    }
}
