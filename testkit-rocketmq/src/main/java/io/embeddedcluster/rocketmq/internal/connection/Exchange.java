package io.embeddedcluster.rocketmq.internal.connection;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import org.jspecify.annotations.Nullable;

/** One request and its response. A fault that delays or drops one of them does not hold up the other exchanges of the connection. */
public final class Exchange {

    private final Client client;
    private final Frame request;

    /** Whether this is the first of two deliveries of one request, whose response the client does not get. */
    private final boolean isMuted;

    Exchange(Client client, Frame request) {
        this(client, request, false);
    }

    private Exchange(Client client, Frame request, boolean isMuted) {
        this.client = client;
        this.request = request;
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
        client.node.observer.tell(new ExchangeEvent.Arrived(this));
        if (hasRules()) {
            new Step(null).admit(EdgeRequests.of(client, request));
        } else {
            client.node.serve(this);
        }
    }

    /** Sends the response, unless the request is one-way. Call this once. */
    public void answer(Frame response) {
        if (isMuted) {
            return;
        }
        if (hasRules() && !request.isOneWay() && client.isOpen()) {
            EdgeRequest atEdge = EdgeRequests.of(client, request);
            boolean isInVain = atEdge.api().equals(RequestCode.PULL_MESSAGE.kind())
                    && !response.body().hasRemaining();
            new Step(response).release(isInVain ? atEdge.inVain() : atEdge);
        } else {
            send(response);
        }
    }

    private boolean hasRules() {
        return client.node.host.edge().rules() != null;
    }

    private void send(Frame response) {
        boolean isSent = !request.isOneWay() && client.isOpen();
        end(response, isSent);
        if (isSent) {
            client.send(response.answering(request));
        }
    }

    private void end(@Nullable Frame response, boolean isSent) {
        client.node.observer.tell(new ExchangeEvent.Ended(this, response, isSent));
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
                client.node.serve(Exchange.this);
            } else {
                send(response);
            }
        }

        @Override
        protected void passTwice() {
            client.node.serve(new Exchange(client, request, true));
            pass();
        }

        @Override
        protected void stop(boolean isForEver) {
            if (isForEver) {
                end(response, false);
            }
        }

        @Override
        protected void refuse(String error) {
            send(Frame.response(ResponseCode.valueOf(error)).withRemark("a fault of the test"));
        }

        @Override
        protected void reset() {
            end(response, false);
            client.reset();
        }

        @Override
        protected void close(String reason) {
            end(response, false);
            client.close(reason);
        }
    }
}
