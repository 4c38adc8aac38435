package io.embeddedcluster.internal.kafka.peer;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.model.BrokerName;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker's connection to another broker. Responses come in the order of the requests.
 *
 * <p>If a response does not come in time, the connection is reset, because a new connection may work.
 */
public final class BrokerConnection implements StreamHandler {

    private final Host host;
    private final String clientId;
    private final Duration responseTimeout;
    private final Consumer<String> onLost;
    private final KafkaFrameDecoder decoder = new KafkaFrameDecoder(2 * KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES);
    private final ArrayDeque<OpenRequest<?>> openRequests = new ArrayDeque<>();
    private final Stream stream;
    private int nextCorrelationId;
    private Timers.@Nullable Timer timeout;
    private boolean ended;

    /**
     * Connects.
     *
     * @param responseTimeout how long to wait for the next response; must be longer than a request may wait for data
     * @param onLost called once with the reason when the connection ends, unless this side has closed it
     */
    public BrokerConnection(Host host, int broker, String clientId, Duration responseTimeout, Consumer<String> onLost) {
        this.host = host;
        this.clientId = clientId;
        this.responseTimeout = responseTimeout;
        this.onLost = onLost;
        stream = host.network().connect(BrokerName.beside(host.name(), broker), this);
    }

    /**
     * Sends a request to the other broker.
     *
     * @param onAnswer receives the response
     * @param onFailure runs instead if the connection ends before; the broker may have carried out the request all the same
     */
    public <R extends WireMessage> void ask(
            ApiKey api,
            short version,
            WireMessage request,
            MessageType<R> responseType,
            Consumer<R> onAnswer,
            Runnable onFailure) {
        int correlationId = nextCorrelationId++;
        openRequests.add(new OpenRequest<>(correlationId, api, version, responseType, onAnswer, onFailure));
        stream.send(RequestFrame.encode(api, version, correlationId, clientId, request)
                .toArray(ByteBuffer[]::new));
        if (timeout == null) { // each new request would otherwise prolong the life of a dead connection
            restartTimeout();
        }
    }

    /** Closes the connection. Open requests fail. */
    public void close() {
        end(stream::close);
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        try {
            decoder.add(bytes);
            for (Optional<ByteBuffer> frame = decoder.next(); frame.isPresent() && !ended; frame = decoder.next()) {
                answered(ResponseFrame.parse(frame.get()));
            }
        } catch (WireFormatException e) {
            drop("unreadable response: " + e.getMessage());
        }
    }

    @Override
    public void onClosed(String reason) {
        if (!ended) {
            end(() -> onLost.accept(reason));
        }
    }

    private void answered(ResponseFrame response) {
        OpenRequest<?> oldest = openRequests.peek();
        if (oldest == null || oldest.correlationId() != response.correlationId()) {
            drop("response " + response.correlationId() + " does not belong to the oldest request");
            return;
        }
        answer(oldest, response);
    }

    private <R extends WireMessage> void answer(OpenRequest<R> request, ResponseFrame response) {
        // If the response cannot be parsed, the request is still open, and fails with the connection.
        R answer = response.read(request.api(), request.version(), request.type());
        openRequests.remove();
        restartTimeout();
        request.onAnswer().accept(answer);
    }

    private void drop(String reason) {
        if (!ended) {
            end(() -> {
                stream.reset();
                onLost.accept(reason);
            });
        }
    }

    /** Runs the action before the open requests fail, so that they can be sent again over another connection. */
    private void end(Runnable action) {
        ended = true;
        stopTimeout();
        List<OpenRequest<?>> failed = List.copyOf(openRequests);
        openRequests.clear();
        action.run();
        failed.forEach(request -> request.onFailure().run());
    }

    private void restartTimeout() {
        stopTimeout();
        if (!openRequests.isEmpty()) {
            timeout = host.timers()
                    .schedule(responseTimeout, () -> drop("no response within " + responseTimeout.toMillis() + " ms"));
        }
    }

    private void stopTimeout() {
        if (timeout != null) {
            timeout.cancel();
            timeout = null;
        }
    }

    private record OpenRequest<R extends WireMessage>(
            int correlationId,
            ApiKey api,
            short version,
            MessageType<R> type,
            Consumer<R> onAnswer,
            Runnable onFailure) {}
}
