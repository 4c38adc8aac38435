package io.embeddedcluster.internal.listener;

import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterResponse;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorResponse;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * The addresses at which some clients reach the brokers. Replaces the addresses in responses. A broker that is not in the map keeps its own
 * address.
 *
 * @param host the host of all brokers
 * @param ports the port of each broker; the key is the node id
 * @param isByPort whether the key is the port that a broker names instead, which differs between its listeners
 */
public record AdvertisedAddresses(String host, Map<Integer, Integer> ports, boolean isByPort) {

    public AdvertisedAddresses {
        ports = Collections.unmodifiableMap(ports); // an open connection must learn of a broker that joins later
    }

    /** Gives each node id one port. */
    public AdvertisedAddresses(String host, Map<Integer, Integer> ports) {
        this(host, Map.copyOf(ports), false);
    }

    /** {@return the response with replaced addresses; empty if it contains no address} */
    Optional<WireMessage> translate(ApiKey api, short version, ResponseFrame response) {
        return switch (api) {
            case METADATA -> Optional.of(translate(response.read(api, version, MetadataResponse.TYPE)));
            case DESCRIBE_CLUSTER -> Optional.of(translate(response.read(api, version, DescribeClusterResponse.TYPE)));
            case FIND_COORDINATOR -> Optional.of(translate(response.read(api, version, FindCoordinatorResponse.TYPE)));
            case PRODUCE -> translate(response.read(api, version, ProduceResponse.TYPE));
            case FETCH -> translate(response.read(api, version, FetchResponse.TYPE));
            case SHARE_FETCH -> translate(response.read(api, version, ShareFetchResponse.TYPE));
            case SHARE_ACKNOWLEDGE -> translate(response.read(api, version, ShareAcknowledgeResponse.TYPE));
            default -> Optional.empty();
        };
    }

    private WireMessage translate(MetadataResponse response) {
        response.brokers()
                .forEach(broker -> where(
                        broker.nodeId(),
                        broker.port(),
                        port -> broker.host(host).port(port)));
        return response;
    }

    private WireMessage translate(DescribeClusterResponse response) {
        response.brokers()
                .forEach(broker -> where(
                        broker.brokerId(),
                        broker.port(),
                        port -> broker.host(host).port(port)));
        return response;
    }

    private WireMessage translate(FindCoordinatorResponse response) {
        response.coordinators()
                .forEach(broker -> where(
                        broker.nodeId(),
                        broker.port(),
                        port -> broker.host(host).port(port)));
        if (!response.host().isEmpty()) { // up to version 3
            where(
                    response.nodeId(),
                    response.port(),
                    port -> response.host(host).port(port));
        }
        return response;
    }

    /** KIP-951: a broker that is not the leader returns the address of the leader. */
    private Optional<WireMessage> translate(ProduceResponse response) {
        response.nodeEndpoints()
                .forEach(broker -> where(
                        broker.nodeId(),
                        broker.port(),
                        port -> broker.host(host).port(port)));
        return response.nodeEndpoints().isEmpty() ? Optional.empty() : Optional.of(response);
    }

    private Optional<WireMessage> translate(FetchResponse response) {
        response.nodeEndpoints()
                .forEach(broker -> where(
                        broker.nodeId(),
                        broker.port(),
                        port -> broker.host(host).port(port)));
        return response.nodeEndpoints().isEmpty() ? Optional.empty() : Optional.of(response);
    }

    private Optional<WireMessage> translate(ShareFetchResponse response) {
        response.nodeEndpoints()
                .forEach(broker -> where(
                        broker.nodeId(),
                        broker.port(),
                        port -> broker.host(host).port(port)));
        return response.nodeEndpoints().isEmpty() ? Optional.empty() : Optional.of(response);
    }

    private Optional<WireMessage> translate(ShareAcknowledgeResponse response) {
        response.nodeEndpoints()
                .forEach(broker -> where(
                        broker.nodeId(),
                        broker.port(),
                        port -> broker.host(host).port(port)));
        return response.nodeEndpoints().isEmpty() ? Optional.empty() : Optional.of(response);
    }

    private void where(int nodeId, int ownPort, IntConsumer change) {
        Optional.ofNullable(ports.get(isByPort ? ownPort : nodeId)).ifPresent(change::accept);
    }
}
