package io.embeddedcluster.internal.kafka.handler.metadata;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.UnregisterBrokerRequest;
import io.embeddedcluster.internal.kafka.wire.message.UnregisterBrokerResponse;
import io.embeddedcluster.internal.kafka.znode.BrokerRemovals;
import java.util.Optional;

// Reference kafka#metadata: Our controller refuses UnregisterBroker for a running broker, with INVALID_REQUEST. Kafka
// accepts the request, and the broker stays unregistered until it restarts.
/**
 * Removes a stopped broker from the cluster, so that it is no longer listed as fenced and gets no new replicas.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * <p>Not modelled: the removal of a running broker, which is refused.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-631%3A+The+Quorum-based+Kafka+Controller KIP-631
 */
final class UnregisterBrokerHandler extends RequestHandler<UnregisterBrokerRequest, UnregisterBrokerResponse> {

    private final BrokerRemovals removals;

    UnregisterBrokerHandler(BrokerRemovals removals) {
        super(ApiKey.UNREGISTER_BROKER, UnregisterBrokerRequest.TYPE);
        this.removals = removals;
    }

    @Override
    protected ErrorCode authorize(Request<UnregisterBrokerRequest, UnregisterBrokerResponse> request) {
        return request.rights().checkCluster(ALTER);
    }

    @Override
    public void handle(Request<UnregisterBrokerRequest, UnregisterBrokerResponse> request) {
        removals.unregister(
                request.body().brokerId(),
                request.later(result -> request.respond(new UnregisterBrokerResponse()
                        .errorCode(result.error().code())
                        .errorMessage(result.message()))));
    }

    @Override
    public Optional<UnregisterBrokerResponse> errorResponse(
            UnregisterBrokerRequest request, short version, ErrorCode error) {
        return Optional.of(
                new UnregisterBrokerResponse().errorCode(error.code()).errorMessage(null));
    }
}
