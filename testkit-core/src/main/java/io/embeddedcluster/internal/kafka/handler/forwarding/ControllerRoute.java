package io.embeddedcluster.internal.kafka.handler.forwarding;

import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.WireMessage;

/** The way of a request to the controller. */
public interface ControllerRoute {

    /** The client must find the controller itself, and other brokers answer NOT_CONTROLLER. Brokers with ZooKeeper do so. */
    ControllerRoute DIRECT = new ControllerRoute() {
        @Override
        public <Q extends WireMessage, R extends WireMessage> void serve(
                Request<Q, R> request, ControllerRequestHandler<Q, R> handler) {
            handler.serve(request, request.later(request::respond));
        }
    };

    /** Serves a request, now or later. */
    <Q extends WireMessage, R extends WireMessage> void serve(
            Request<Q, R> request, ControllerRequestHandler<Q, R> handler);
}
