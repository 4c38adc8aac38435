package io.embeddedcluster.rocketmq.internal.connection;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.rocketmq.internal.event.ClientEvent;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One request and its response. A fault that delays or drops one of them does not hold up the other exchanges of the connection. */
public final class Exchange {

    private final Client client;
    private final Frame request;
    private final EdgeRequest atEdge;

    /** Whether this is the first of two deliveries of one request, whose response the client does not get. */
    private final boolean isMuted;

    /** The result that the client gets for a success. A fault can make it a warning. */
    private ResponseCode success = ResponseCode.SUCCESS;

    private IntConsumer whenAnswered = code -> {};

    Exchange(Client client, Frame request) {
        this(client, request, false);
    }

    private Exchange(Client client, Frame request, boolean isMuted) {
        this.client = client;
        this.request = request;
        this.atEdge = EdgeRequests.of(client, request);
        this.isMuted = isMuted;
    }

    /** {@return the sender of the request} */
    public Client client() {
        return client;
    }

    /** {@return the request} */
    public Frame request() {
        return request;
    }

    void begin() {
        new Step(null).admit(atEdge);
    }

    /** Gives the action the result of the response, if the response passes the edge. */
    public void whenAnswered(IntConsumer action) {
        whenAnswered = action;
    }

    /** Sends the response, unless the request is one-way. Faults of responses act in both cases. Call this once. */
    public void answer(Frame response) {
        if (!isMuted && client.isOpen()) {
            boolean isInVain = atEdge.api().equals(RequestCode.PULL_MESSAGE.kind())
                    && !response.body().hasRemaining();
            new Step(response.code() == ResponseCode.SUCCESS.number() ? response.withCode(success) : response)
                    .release(isInVain ? atEdge.inVain() : atEdge);
        }
    }

    private boolean isAwaited() {
        return !isMuted && !request.isOneWay() && client.isOpen();
    }

    private void tellAsked() {
        client.node.observer.tell(new ClientEvent.Asked(this, atEdge, request.fields(), request.isOneWay()));
    }

    private void send(Frame response) {
        if (isAwaited()) {
            client.node.observer.tell(new ClientEvent.Answered(this, atEdge, response));
            whenAnswered.accept(response.code());
            client.send(response.answering(request));
        }
    }

    /** The request at the edge, or its response. */
    private final class Step extends Passage {

        private final @Nullable Frame response;

        Step(@Nullable Frame response) {
            super(client.node.host);
            this.response = response;
        }

        @Override
        protected void pass() {
            if (response == null) {
                tellAsked();
                client.node.serve(Exchange.this);
            } else {
                send(response);
            }
        }

        @Override
        protected void passTwice() {
            tellAsked();
            client.node.serve(new Exchange(client, request, true));
            client.node.serve(Exchange.this);
        }

        @Override
        protected void refuse(String error) {
            ResponseCode result = ResponseCode.valueOf(error);
            if (result.isWarning()) {
                success = result;
                pass();
            } else {
                tellAsked();
                send(Frame.response(result).withRemark("a fault of the test"));
            }
        }

        @Override
        protected void reset() {
            client.reset();
        }

        @Override
        protected void close(String reason) {
            client.close(reason);
        }
    }
}
