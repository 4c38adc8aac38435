package io.embeddedcluster.internal.kafka.handler.forwarding;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.peer.Peers;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsResponse;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Lets the controller serve a request, as brokers of Kafka 4 do. The controller can be this broker or another one. If it dies or resigns
 * before it answers, the next controller gets the request. The client does not notice this. The controller checks the
 * rights and the quota of the client.
 *
 * <p>A split between brokers does not keep a real broker from its controllers, but it can keep this broker from the controller broker. This
 * broker then closes the client's connection before it has forwarded anything, so that the client asks another broker.
 *
 * <p>Threading: the broker's event loop.
 */
public final class ControllerForwarding implements ControllerRoute {

    /** How long a broker tries to reach a controller, as in Kafka. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** How long a broker waits for the controller to carry out a forwarded request. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    // Reference kafka#metadata: If a broker cannot reach the controller for 0.5 s to forward a request, it closes the
    // client's connection. `Admin` then tries another broker.
    /** How long a registered controller may be out of reach before the client must try another broker. */
    private static final Duration REACH_LIMIT = Duration.ofMillis(500);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final Host host;
    private final Supplier<MetadataImage> image;
    private final BooleanSupplier isController;
    private final Peers peers;
    private final Peers probes;

    /** @param isController whether this broker believes that it is the controller */
    public ControllerForwarding(Host host, int nodeId, Supplier<MetadataImage> image, BooleanSupplier isController) {
        this.host = host;
        this.image = image;
        this.isController = isController;
        this.peers = new Peers(host, "broker-" + nodeId + "-forwarding", ANSWER_LIMIT);
        this.probes = new Peers(host, "broker-" + nodeId + "-probing", REACH_LIMIT);
    }

    /**
     * Serves a request, now or later. A request that another broker has forwarded is not forwarded again: that broker looks for the
     * controller itself.
     */
    @Override
    public <Q extends WireMessage, R extends WireMessage> void serve(
            Request<Q, R> request, ControllerRequestHandler<Q, R> handler) {
        if (!request.context().isInternal()) {
            new ForwardedRequest<>(request, handler).send();
        } else if (isController.getAsBoolean()) {
            handler.serve(request, request.later(request::respond));
        } else {
            request.refuse(ErrorCode.NOT_CONTROLLER);
        }
    }

    /** A client's request that only the controller can handle. */
    private final class ForwardedRequest<Q extends WireMessage, R extends WireMessage> {

        private final Request<Q, R> request;
        private final ControllerRequestHandler<Q, R> handler;
        private final long deadline = host.clock().nanos() + LIMIT.toNanos();
        private int probedId = MetadataImage.NO_CONTROLLER;
        private long reachDeadline;

        ForwardedRequest(Request<Q, R> request, ControllerRequestHandler<Q, R> handler) {
            this.request = request;
            this.handler = handler;
        }

        void send() {
            MetadataImage known = image.get();
            if (isController.getAsBoolean()) {
                handler.serve(request, request.later(this::answered));
            } else if (known.hasController()) {
                probe(known.controllerId());
            } else {
                retry();
            }
        }

        private void probe(int controllerId) {
            if (controllerId != probedId) {
                probedId = controllerId;
                reachDeadline = host.clock().nanos() + REACH_LIMIT.toNanos();
            }
            probes.ask(
                    controllerId,
                    ApiKey.API_VERSIONS,
                    (short) 0,
                    new ApiVersionsRequest(),
                    ApiVersionsResponse.TYPE,
                    request.later(_ -> forward(controllerId)),
                    request.later(this::missed));
        }

        private void missed() {
            if (image.get().controllerId() == probedId && host.clock().nanos() >= reachDeadline) {
                request.closeConnection("cannot forward " + handler.apiKey() + " to the controller broker-" + probedId);
            } else {
                retry();
            }
        }

        private void forward(int controllerId) {
            peers.ask(
                    controllerId,
                    handler.apiKey(),
                    request.forwardedVersion(),
                    request.forwardedBody(),
                    handler.responseType(),
                    request.later(this::answered),
                    request.later(this::retry));
        }

        private void answered(R response) {
            if (handler.errors(response).anyMatch(error -> error == ErrorCode.NOT_CONTROLLER.code())) {
                retry();
            } else {
                request.respondAsController(response);
            }
        }

        private void retry() {
            if (host.clock().nanos() < deadline) {
                host.timers().schedule(RETRY_PAUSE, request.later(this::send));
            } else {
                request.refuse(ErrorCode.REQUEST_TIMED_OUT);
            }
        }
    }
}
