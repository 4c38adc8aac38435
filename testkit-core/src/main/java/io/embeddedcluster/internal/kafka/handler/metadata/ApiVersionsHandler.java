package io.embeddedcluster.internal.kafka.handler.metadata;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.ClientSoftware;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

// Reference kafka#clients: The brokers work with kafka-clients 3.2 to 4.4, librdkafka and KafkaJS.
// Reference kafka#clients: KafkaJS cannot continue a transaction whose coordinator dies.
/**
 * Returns the API keys and versions that this broker serves. They are taken from the registered handlers.
 *
 * <p>Served versions: 0–5 (Apache Kafka 4.4: 0–5).
 * <ul>
 *   <li>any other version: the response has version 0, UNSUPPORTED_VERSION, and only the versions of ApiVersions
 *   <li>3: the client sends name and version of its library, which must have a valid format
 *   <li>4: the supported features include features that may be off
 *   <li>5: the client can send the cluster id and node id that it expects; another broker sends it back to its bootstrap servers
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-511%3A+Collect+and+Expose+Client%27s+Name+and+Version+in+the+Brokers
 *     KIP-511
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1242:+Detection+and+handling+of+misrouted+connections
 *     KIP-1242
 */
public final class ApiVersionsHandler extends RequestHandler<ApiVersionsRequest, ApiVersionsResponse> {

    private static final int NO_NODE = -1;
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    private final RequestDispatcher dispatcher;
    private final Supplier<String> clusterId;
    private final int nodeId;
    private final List<BrokerFeature> features;

    public ApiVersionsHandler(
            RequestDispatcher dispatcher, Supplier<String> clusterId, int nodeId, List<BrokerFeature> features) {
        super(ApiKey.API_VERSIONS, ApiVersionsRequest.TYPE);
        this.dispatcher = dispatcher;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.features = List.copyOf(features);
    }

    @Override
    public void handle(Request<ApiVersionsRequest, ApiVersionsResponse> request) {
        ApiVersionsRequest body = request.body();
        if (request.version() >= 3 && namesItsSoftware(body)) {
            request.setClientSoftware(new ClientSoftware(body.clientSoftwareName(), body.clientSoftwareVersion()));
        }
        request.respond(request.isVersionServed() ? respond(request.version(), body) : unsupportedVersion());
    }

    @Override
    public Optional<ApiVersionsResponse> errorResponse(ApiVersionsRequest request, short version, ErrorCode error) {
        return Optional.of(new ApiVersionsResponse().errorCode(error.code()));
    }

    private ApiVersionsResponse respond(short version, ApiVersionsRequest request) {
        ApiVersionsResponse response = new ApiVersionsResponse();
        if (version >= 3 && !namesItsSoftware(request)) {
            response.errorCode(ErrorCode.INVALID_REQUEST.code());
        } else if (version >= 5 && (request.clusterId() == null) != (request.nodeId() == NO_NODE)) {
            response.errorCode(ErrorCode.INVALID_REQUEST.code());
        } else if (version >= 5 && isForAnotherNode(request)) {
            response.errorCode(ErrorCode.REBOOTSTRAP_REQUIRED.code());
        } else {
            dispatcher.offered().forEach(handler -> response.apiKeys().add(rangeOf(handler)));
            addFeatures(version, response);
        }
        return response;
    }

    private ApiVersionsResponse unsupportedVersion() {
        ApiVersionsResponse response = new ApiVersionsResponse().errorCode(ErrorCode.UNSUPPORTED_VERSION.code());
        response.apiKeys().add(rangeOf(this));
        return response;
    }

    private void addFeatures(short version, ApiVersionsResponse response) {
        response.finalizedFeaturesEpoch(0);
        for (BrokerFeature feature : features) {
            if (version >= 4
                    || feature.lowest() > 0) { // KAFKA-17011: clients before that cannot read a feature that may be off
                response.supportedFeatures()
                        .add(new ApiVersionsResponse.SupportedFeatureKey()
                                .name(feature.name())
                                .minVersion(feature.lowest())
                                .maxVersion(feature.highest()));
            }
            if (feature.level() > 0) {
                response.finalizedFeatures()
                        .add(new ApiVersionsResponse.FinalizedFeatureKey()
                                .name(feature.name())
                                .minVersionLevel(feature.level())
                                .maxVersionLevel(feature.level()));
            }
        }
    }

    private static boolean namesItsSoftware(ApiVersionsRequest request) {
        return SOFTWARE.matcher(request.clientSoftwareName()).matches()
                && SOFTWARE.matcher(request.clientSoftwareVersion()).matches();
    }

    private boolean isForAnotherNode(ApiVersionsRequest request) {
        String meant = request.clusterId();
        return meant != null && !(meant.equals(clusterId.get()) && request.nodeId() == nodeId);
    }

    private ApiVersionsResponse.ApiVersion rangeOf(RequestHandler<?, ?> handler) {
        return new ApiVersionsResponse.ApiVersion()
                .apiKey(handler.apiKey().id())
                .minVersion(handler.lowestAdvertisedVersion())
                .maxVersion(dispatcher.highestVersion(handler));
    }
}
