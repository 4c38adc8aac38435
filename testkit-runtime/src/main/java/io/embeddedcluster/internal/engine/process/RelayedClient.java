package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.engine.process.Conversation.Exchange;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Outbox;
import io.embeddedcluster.internal.passage.Passage;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client to a real server. Requests pass one by one: the next request waits until the response to the present one is sent. So a
 * test can lose, delay or change a request or its response.
 *
 * <p>Threading: the event loop of the node.
 */
final class RelayedClient implements StreamHandler {

    private final Host host;
    private final Conversation conversation;
    private final Stream client;
    private final Stream server;
    private final Frames requests;
    private final Frames responses;
    private final Outbox outbox;

    /** The request whose response has not left. */
    private @Nullable Exchange present;

    /** Whether the server has the present request, and has not answered it. */
    private boolean isAtServer;

    /** Whether a fault holds back the response, and so all that the server sends after it. */
    private boolean isResponseHeld;

    /** How many responses of the server to the present request the client must not get. */
    private int surplusCount;

    /** The error that replaces the response of the server to a substitute. */
    private @Nullable ByteBuffer refusal;

    private boolean isServerOpen;
    private boolean isInLoop;

    /** @param connect opens the stream to the server */
    RelayedClient(Host host, Conversation conversation, Stream client, Function<StreamHandler, Stream> connect) {
        this.host = host;
        this.conversation = conversation;
        this.client = client;
        this.requests = conversation.requests();
        this.responses = conversation.responses();
        this.outbox = new Outbox(host, client::send, this::reset);
        client.reading(false); // until the server has accepted the connection
        this.server = connect.apply(new ServerSide());
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        requests.add(bytes);
        advance();
        if (present != null && requests.isFull()) {
            client.reading(false);
        }
    }

    @Override
    public void onWritable() {
        advance();
    }

    /** Without the relay, the server would have got the requests that still wait here. */
    @Override
    public void onClosed(String reason) {
        try {
            if (host.edge().rules() == null && (present == null || isAtServer)) {
                for (Optional<ByteBuffer> frame = requests.next(); frame.isPresent(); frame = requests.next()) {
                    server.send(conversation.begin(frame.get()).request());
                }
            }
        } catch (IllegalArgumentException malformed) {
            // The server would have ended the connection at this place.
        }
        server.close();
    }

    /** Passes frames in both directions until none is complete, or until a fault holds them back. */
    private void advance() {
        if (isInLoop) {
            return;
        }
        isInLoop = true;
        try {
            while (isServerOpen && client.isOpen() && (takeResponse() || takeRequest())) {
                // Each frame can let another one pass.
            }
        } catch (IllegalArgumentException malformed) {
            end("unreadable frame: " + malformed.getMessage());
        } finally {
            isInLoop = false;
        }
    }

    private boolean takeRequest() {
        if (present != null || !client.isWritable()) {
            return false;
        }
        Optional<Exchange> next = requests.next().map(conversation::begin);
        if (next.isEmpty()) {
            client.reading(true);
            return false;
        }
        Exchange exchange = next.get();
        present = exchange;
        if (host.edge().rules() == null) {
            forward(exchange);
        } else {
            new RequestPassage(exchange).admit(exchange.atEdge());
        }
        return true;
    }

    private void forward(Exchange exchange) {
        server.send(exchange.request());
        isAtServer = exchange.wantsResponse();
        if (!isAtServer) {
            present = null;
            advance();
        }
    }

    private boolean takeResponse() {
        Optional<ByteBuffer> next = isResponseHeld ? Optional.empty() : responses.next();
        next.ifPresent(frame -> conversation
                .message(frame)
                .ifPresentOrElse(message -> outbox.sendMessage(frame, () -> message), () -> answered(frame)));
        return next.isPresent();
    }

    private void answered(ByteBuffer frame) {
        Exchange exchange = present;
        if (exchange == null || !isAtServer || !exchange.isAnsweredBy(frame)) {
            outbox.send(frame);
        } else if (surplusCount > 0) {
            surplusCount--;
        } else if (refusal != null) {
            respond(refusal);
        } else {
            isAtServer = false;
            ByteBuffer response = exchange.answered(frame);
            if (host.edge().rules() == null) {
                respond(response);
            } else {
                new ResponsePassage(exchange, response)
                        .release(exchange.isInVain(response) ? exchange.atEdge().inVain() : exchange.atEdge());
            }
        }
    }

    private void respond(ByteBuffer response) {
        present = null;
        refusal = null;
        isAtServer = false;
        isResponseHeld = false;
        outbox.send(response);
        advance();
    }

    private void end(String reason) {
        host.journal().record("connection-refused", "peer=" + client.peer() + " reason=" + reason);
        outbox.inOrder(client::close);
        server.close();
        isServerOpen = false;
    }

    private void reset() {
        client.reset();
        server.close();
    }

    private final class ServerSide implements StreamHandler {

        @Override
        public void onOpen() {
            isServerOpen = true;
            client.reading(true);
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            responses.add(bytes);
            advance();
            if (responses.isFull()) {
                end("too many bytes of the server wait");
            }
        }

        @Override
        public void onClosed(String reason) {
            outbox.inOrder(client::close);
        }
    }

    private abstract class RelayPassage extends Passage {

        final Exchange exchange;

        RelayPassage(Exchange exchange) {
            super(host);
            this.exchange = exchange;
        }

        @Override
        protected void refuse(String error) {
            exchange.refusal(error)
                    .ifPresentOrElse(
                            this::refuseWith,
                            () -> end("a rule answers " + exchange.atEdge().api() + " with " + error
                                    + ", but the client expects no response"));
        }

        void refuseWith(ByteBuffer error) {
            respond(error);
        }

        @Override
        protected void reset() {
            RelayedClient.this.reset();
        }

        @Override
        protected void close(String reason) {
            end(reason);
        }
    }

    private final class RequestPassage extends RelayPassage {

        private @Nullable String errorOfPart;

        RequestPassage(Exchange exchange) {
            super(exchange);
        }

        @Override
        protected void pass() {
            if (errorOfPart != null && !exchange.wantsResponse()) {
                server.send(exchange.request());
                refuse(errorOfPart);
            } else {
                exchange.responseWithoutServer().ifPresentOrElse(RelayedClient.this::respond, () -> forward(exchange));
            }
        }

        @Override
        protected void passTwice() {
            surplusCount = exchange.wantsResponse() ? 1 : 0;
            server.send(exchange.request());
            pass();
        }

        @Override
        protected void refusePart(RequestPart part, String error) {
            errorOfPart = error;
            exchange.refusePart(part, error);
        }

        @Override
        void refuseWith(ByteBuffer error) {
            exchange.substitute()
                    .ifPresentOrElse(
                            substitute -> {
                                refusal = error;
                                isAtServer = true;
                                server.send(substitute);
                            },
                            () -> respond(error));
        }
    }

    private final class ResponsePassage extends RelayPassage {

        private final ByteBuffer response;

        ResponsePassage(Exchange exchange, ByteBuffer response) {
            super(exchange);
            this.response = response;
        }

        @Override
        protected void pass() {
            respond(response);
        }

        @Override
        protected void stop(boolean isForEver) {
            isResponseHeld = true;
        }
    }
}
