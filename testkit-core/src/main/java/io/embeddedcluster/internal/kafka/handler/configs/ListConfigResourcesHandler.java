package io.embeddedcluster.internal.kafka.handler.configs;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE_CONFIGS;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ListConfigResourcesRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListConfigResourcesResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListConfigResourcesResponse.ConfigResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Lists the resources with configs: all topics, all brokers and their loggers, and the groups and client metrics subscriptions that have
 * configs.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>0: only client metrics
 *   <li>1: all types, or the types in the request (KIP-1142)
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1142%3A+Allow+to+list+non-existent+group+which+has+dynamic+config KIP-1142
 */
public final class ListConfigResourcesHandler
        extends RequestHandler<ListConfigResourcesRequest, ListConfigResourcesResponse> {

    private static final short FIRST_VERSION_WITH_TYPES = 1;
    private static final List<Byte> ALL_TYPES = List.of(
            ResourceType.TOPIC,
            ResourceType.BROKER,
            ResourceType.BROKER_LOGGER,
            ResourceType.CLIENT_METRICS,
            ResourceType.GROUP);

    private final Supplier<MetadataImage> image;

    ListConfigResourcesHandler(Supplier<MetadataImage> image) {
        super(ApiKey.LIST_CONFIG_RESOURCES, ListConfigResourcesRequest.TYPE);
        this.image = image;
    }

    @Override
    protected ErrorCode authorize(Request<ListConfigResourcesRequest, ListConfigResourcesResponse> request) {
        return request.rights().checkCluster(DESCRIBE_CONFIGS);
    }

    @Override
    public void handle(Request<ListConfigResourcesRequest, ListConfigResourcesResponse> request) {
        List<Byte> known =
                request.version() < FIRST_VERSION_WITH_TYPES ? List.of(ResourceType.CLIENT_METRICS) : ALL_TYPES;
        List<Byte> named = request.body().resourceTypes();
        List<Byte> wanted = named.isEmpty() ? known : named;
        if (!known.containsAll(wanted)) {
            request.respond(response(ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        Collection<String> brokers =
                image.get().brokers().keySet().stream().map(String::valueOf).toList();
        List<ConfigResource> resources = new ArrayList<>();
        add(resources, wanted, ResourceType.BROKER_LOGGER, brokers);
        add(resources, wanted, ResourceType.BROKER, brokers);
        add(resources, wanted, ResourceType.TOPIC, image.get().topics().keySet());
        add(
                resources,
                wanted,
                ResourceType.GROUP,
                configured(image.get().configs().groups()));
        add(
                resources,
                wanted,
                ResourceType.CLIENT_METRICS,
                configured(image.get().configs().clientMetrics()));
        request.respond(response(ErrorCode.NONE).configResources(resources));
    }

    /** {@return the names of the resources that have configs} */
    private static List<String> configured(SortedMap<String, SortedMap<String, String>> configs) {
        return configs.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static void add(List<ConfigResource> to, List<Byte> wanted, byte type, Collection<String> names) {
        if (wanted.contains(type)) {
            names.forEach(name -> to.add(new ConfigResource().resourceName(name).resourceType(type)));
        }
    }

    private static ListConfigResourcesResponse response(ErrorCode error) {
        return new ListConfigResourcesResponse().errorCode(error.code());
    }

    @Override
    public Optional<ListConfigResourcesResponse> errorResponse(
            ListConfigResourcesRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
