package io.embeddedcluster.internal.kafka.handler.forwarding;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Serves requests that clients can send to any broker, and that only the controller can answer.
 *
 * @param <Q> the request's message
 * @param <R> the response's message
 */
public abstract class ControllerRequestHandler<Q extends WireMessage, R extends WireMessage>
        extends RequestHandler<Q, R> {

    private final MessageType<R> responseType;
    private final ControllerRoute route;

    /** Makes the handler of an API key. */
    protected ControllerRequestHandler(
            ApiKey apiKey, MessageType<Q> requestType, MessageType<R> responseType, ControllerRoute route) {
        super(apiKey, requestType);
        this.responseType = responseType;
        this.route = route;
    }

    final MessageType<R> responseType() {
        return responseType;
    }

    @Override
    public final void handle(Request<Q, R> request) {
        route.serve(request, this);
    }

    /**
     * Serves the request on the controller.
     *
     * @param respond gets the response once, now or later. It contains {@link ErrorCode#NOT_CONTROLLER} if this broker is no longer the
     *     controller
     */
    protected abstract void serve(Request<Q, R> request, Consumer<R> respond);

    /** {@return all error codes in a response} */
    protected abstract IntStream errors(R response);
}
