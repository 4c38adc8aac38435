package io.embeddedcluster.internal.kafka.handler.metadata;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Returns the brokers and the controller.
 *
 * <p>Served versions: 0–2 (Apache Kafka 4.4: 0–2).
 * <ul>
 *   <li>1: the request says whether the client expects a broker or a KRaft controller; this is a broker
 *   <li>2: fenced brokers on request (KIP-1073); these are the brokers without a session
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-700%3A+Add+Describe+Cluster+API KIP-700
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-919%3A+Allow+AdminClient+to+Talk+Directly+with+the+KRaft+Controller+Quorum+and+add+Controller+Registration
 *     KIP-919
 */
public final class DescribeClusterHandler extends RequestHandler<DescribeClusterRequest, DescribeClusterResponse> {

    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    private final ShownMetadata image;
    private final Supplier<List<BrokerRegistration>> stoppedBrokers;
    private final ReportedController controller;

    DescribeClusterHandler(
            ShownMetadata image, Supplier<List<BrokerRegistration>> stoppedBrokers, ReportedController controller) {
        super(ApiKey.DESCRIBE_CLUSTER, DescribeClusterRequest.TYPE);
        this.image = image;
        this.stoppedBrokers = stoppedBrokers;
        this.controller = controller;
    }

    @Override
    public void handle(Request<DescribeClusterRequest, DescribeClusterResponse> request) {
        byte endpointType = request.body().endpointType();
        if (endpointType == BROKERS) {
            request.respond(describe(
                    image.to(request.context().clientId()), request.body(), request.rights(), request.listener()));
        } else if (endpointType == CONTROLLERS) {
            request.respond(refuse(
                    ErrorCode.MISMATCHED_ENDPOINT_TYPE, "This is a broker, and the request asks for controllers."));
        } else {
            request.respond(refuse(ErrorCode.UNSUPPORTED_ENDPOINT_TYPE, "Unsupported endpoint type " + endpointType));
        }
    }

    @Override
    public Optional<DescribeClusterResponse> errorResponse(
            DescribeClusterRequest request, short version, ErrorCode error) {
        return Optional.of(new DescribeClusterResponse().errorCode(error.code()));
    }

    private static DescribeClusterResponse refuse(ErrorCode error, String message) {
        return new DescribeClusterResponse().errorCode(error.code()).errorMessage(message);
    }

    private DescribeClusterResponse describe(
            MetadataImage image, DescribeClusterRequest request, Rights rights, String listener) {
        DescribeClusterResponse response = new DescribeClusterResponse()
                .clusterId(image.clusterId())
                .controllerId(controller.in(image))
                .clusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations()
                                ? rights.operationsOnCluster()
                                : Rights.NOT_REQUESTED);
        List<BrokerRegistration> fenced = request.includeFencedBrokers()
                ? stoppedBrokers.get().stream()
                        .filter(broker -> !image.isAlive(broker.nodeId()))
                        .toList()
                : List.of();
        Stream.concat(image.brokers().values().stream(), fenced.stream())
                .sorted(Comparator.comparingInt(BrokerRegistration::nodeId))
                .forEach(broker -> response.brokers()
                        .add(new DescribeClusterResponse.DescribeClusterBroker()
                                .brokerId(broker.nodeId())
                                .host(broker.host())
                                .port(broker.portOf(listener))
                                .rack(broker.rack())
                                .isFenced(!image.isAlive(broker.nodeId()))));
        return response;
    }
}
