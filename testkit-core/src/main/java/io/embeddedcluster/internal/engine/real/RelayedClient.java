package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client to a real broker. Requests pass one by one, as the broker itself serves them: the next request waits until
 * the response to the present one is sent. So a test can lose, delay or change a request or its response.
 *
 * <p>Threading: the event loop of the node.
 */
final class RelayedClient implements StreamHandler {

    /** A response may be longer than the longest request. */
    private static final int MOST_BYTES = 2 * KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES;

    /** While a request is served, the client can send this many bytes of further requests. */
    private static final int MOST_WAITING_BYTES = 1 << 20;

    private final Host host;
    private final RelayedExchanges exchanges;
    private final Stream client;
    private final Stream broker;
    private final KafkaFrameDecoder requests = new KafkaFrameDecoder(HeapShare.limitOfOne(MOST_BYTES));
    private final KafkaFrameDecoder responses = new KafkaFrameDecoder(MOST_BYTES);
    private @Nullable RelayedRequest present;
    /** How many responses of the broker to the present request the client must not get. */
    private int surplusResponses;

    /** @param connect opens the stream to the broker */
    RelayedClient(Host host, RelayedExchanges exchanges, Stream client, Function<StreamHandler, Stream> connect) {
        this.host = host;
        this.exchanges = exchanges;
        this.client = client;
        client.reading(false); // until the broker has accepted the connection
        this.broker = connect.apply(new BrokerSide());
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        requests.add(bytes);
        serveNext();
        if (present != null && requests.waitingBytes() > MOST_WAITING_BYTES) {
            client.reading(false);
        }
    }

    @Override
    public void onWritable() {
        serveNext();
    }

    @Override
    public void onClosed(String reason) {
        broker.close();
    }

    private void serveNext() {
        try {
            while (present == null && client.isOpen() && client.isWritable()) {
                Optional<ByteBuffer> frame = requests.next();
                if (frame.isEmpty()) {
                    client.reading(true);
                    return;
                }
                RelayedRequest request = RelayedRequest.of(frame.get())
                        .orElseThrow(() -> new WireFormatException(0, "request", "the frame is too short"));
                present = request;
                surplusResponses = 0;
                InstalledRules rules = host.edge().rules();
                if (rules == null) {
                    forward(request);
                } else {
                    rules.onRequest(atEdge(request)).carryOut(new RequestFaults(request));
                }
            }
        } catch (WireFormatException e) {
            end("unreadable request: " + e.getMessage());
        }
    }

    private EdgeRequest atEdge(RelayedRequest request) {
        return request.atEdge(client.peer(), exchanges.topics());
    }

    private void forward(RelayedRequest request) {
        if (!client.isOpen()) {
            return;
        }
        broker.send(length(request.bytes()), request.bytes().duplicate());
        if (!exchanges.wantsResponse(request)) {
            present = null;
            serveNext();
        }
    }

    private static ByteBuffer length(ByteBuffer frame) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, frame.remaining());
    }

    private void answered(ByteBuffer response) {
        RelayedRequest request = present;
        if (request == null || response.getInt(response.position()) != request.correlationId()) {
            end("the broker sent a response to no open request");
            return;
        }
        if (surplusResponses > 0) {
            surplusResponses--;
            return;
        }
        exchanges.observe(request, response);
        InstalledRules rules = host.edge().rules();
        if (rules == null) {
            send(length(response), response);
        } else {
            rules.onAnswer(atEdge(request)).carryOut(new ResponseFaults(request, response));
        }
    }

    private void send(ByteBuffer... response) {
        present = null;
        client.send(response);
        serveNext();
    }

    private void sendError(RelayedRequest request, String error) {
        exchanges
                .refusal(request, ErrorCode.valueOf(error))
                .ifPresentOrElse(
                        refusal -> send(refusal.toArray(ByteBuffer[]::new)),
                        () -> end("a rule answers " + request.api() + " with " + error
                                + ", but the client expects no response"));
    }

    private void end(String reason) {
        host.journal().record("connection-refused", "peer=" + client.peer() + " reason=" + reason);
        client.close();
        broker.close();
    }

    private void reset() {
        client.reset();
        broker.close();
    }

    /** The stream to the broker. */
    private final class BrokerSide implements StreamHandler {

        @Override
        public void onOpen() {
            client.reading(true);
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            responses.add(bytes);
            for (Optional<ByteBuffer> frame = responses.next(); frame.isPresent(); frame = responses.next()) {
                answered(frame.get());
            }
        }

        @Override
        public void onClosed(String reason) {
            client.close();
        }
    }

    /** Carries out what the rules of the edge have decided about a request. */
    private final class RequestFaults implements RequestVerdict.Actions {

        private final RelayedRequest request;

        RequestFaults(RelayedRequest request) {
            this.request = request;
        }

        @Override
        public void pass() {
            forward(request);
        }

        @Override
        public void delay(Duration time) {
            host.timers().schedule(time, this::pass);
        }

        @Override
        public void hold(HeldRequests until) {
            until.hold(() -> host.execute(this::pass));
        }

        @Override
        public void drop() {
            // No response follows, so the connection serves nothing behind this request.
        }

        @Override
        public void deliverTwice() {
            if (exchanges.wantsResponse(request)) {
                surplusResponses = 1;
            }
            broker.send(length(request.bytes()), request.bytes().duplicate());
            pass();
        }

        @Override
        public void answerWithError(String error) {
            sendError(request, error);
        }

        @Override
        public void reset() {
            RelayedClient.this.reset();
        }

        @Override
        public void close(String reason) {
            end(reason);
        }
    }

    /** Carries out what the rules of the edge have decided about a response. */
    private final class ResponseFaults implements AnswerVerdict.Actions {

        private final RelayedRequest request;
        private final ByteBuffer response;

        ResponseFaults(RelayedRequest request, ByteBuffer response) {
            this.request = request;
            this.response = response;
        }

        @Override
        public void pass() {
            send(length(response), response);
        }

        @Override
        public void delay(Duration time) {
            host.timers().schedule(time, this::pass);
        }

        @Override
        public void drop() {
            // The client waits, and its connection serves nothing behind this request.
        }

        @Override
        public void answerWithError(String error) {
            sendError(request, error);
        }

        @Override
        public void reset() {
            RelayedClient.this.reset();
        }

        @Override
        public void close(String reason) {
            end(reason);
        }
    }
}
