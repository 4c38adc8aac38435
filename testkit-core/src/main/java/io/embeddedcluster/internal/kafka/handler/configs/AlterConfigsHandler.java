package io.embeddedcluster.internal.kafka.handler.configs;

import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AlterConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterConfigsRequest.AlterConfigsResource;
import io.embeddedcluster.internal.kafka.wire.message.AlterConfigsRequest.AlterableConfig;
import io.embeddedcluster.internal.kafka.wire.message.AlterConfigsResponse;
import io.embeddedcluster.internal.kafka.wire.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Replaces all configs of topics, brokers, groups and client metrics. Clients since 4.0 change single configs instead.
 *
 * <p>Served versions: 0–2 (Apache Kafka 4.4: 0–2).
 */
public final class AlterConfigsHandler extends RequestHandler<AlterConfigsRequest, AlterConfigsResponse> {

    private final ResourceAlterer alterer;

    AlterConfigsHandler(ResourceAlterer alterer) {
        super(ApiKey.ALTER_CONFIGS, AlterConfigsRequest.TYPE);
        this.alterer = alterer;
    }

    @Override
    public void handle(Request<AlterConfigsRequest, AlterConfigsResponse> request) {
        boolean validateOnly = request.body().validateOnly();
        Set<ConfigResource> repeated = ConfigResource.repeated(request.body().resources().stream()
                .map(AlterConfigsHandler::named)
                .toList());
        request.respondToEach(
                request.body().resources(),
                (AlterConfigsResource resource, Consumer<AlterConfigsResourceResponse> done) -> alterer.alter(
                        change(resource, repeated),
                        validateOnly,
                        request.rights(),
                        result -> done.accept(result(resource, result))),
                results -> new AlterConfigsResponse().responses(results));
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
                        .filter(config -> config.value() == null)
                        .map(AlterableConfig::name)
                        .toList(),
                present -> {
                    SortedMap<String, String> all = new TreeMap<>();
                    configs.forEach(config -> all.put(config.name(), Objects.requireNonNull(config.value())));
                    return all;
                });
    }

    private static AlterConfigsResourceResponse result(AlterConfigsResource resource, ApiError result) {
        return new AlterConfigsResourceResponse()
                .resourceType(resource.resourceType())
                .resourceName(resource.resourceName())
                .errorCode(result.error().code())
                .errorMessage(result.message());
    }

    @Override
    public Optional<AlterConfigsResponse> errorResponse(AlterConfigsRequest request, short version, ErrorCode error) {
        return Optional.of(new AlterConfigsResponse()
                .responses(request.resources().stream()
                        .map(resource -> result(resource, new ApiError(error, null)))
                        .toList()));
    }
}
