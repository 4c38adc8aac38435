package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.login.ClientLogin;
import io.embeddedcluster.internal.kafka.login.LoginRefusedException;
import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a client or of another broker. It splits the received bytes into requests, and serves one request after the other.
 *
 * <p>As on a real broker, the next request begins only when the response to the present one is sent. So responses come in the order of the
 * requests, and a client that does not read its responses delays only its own requests. Meanwhile the connection keeps up to {@value
 * #MAX_WAITING_BYTES} bytes of further requests, and then stops reading.
 *
 * <p>Some frames cannot be a request: the length is negative or more than {@code socket.request.max.bytes}, the API key is unknown, the
 * version is not served, or the body is invalid. Such a frame closes only this connection, after the responses to earlier requests. The
 * reason goes into the journal.
 *
 * @spec https://kafka.apache.org/protocol.html#protocol_network Kafka protocol guide: network
 */
public final class KafkaConnection implements StreamHandler {

    /** Room for one request that is not long, with its length field. */
    static final int MAX_WAITING_BYTES = KafkaFrameDecoder.LONG_FRAME_BYTES + Integer.BYTES;

    /** RFC 8446, section 5.1: the first two bytes of a TLS handshake. A request that begins with them would be longer than 352 MiB. */
    private static final short TLS_HANDSHAKE = 0x1603;

    private final Stream stream;
    private final RequestDispatcher dispatcher;
    private final Host host;
    private final Consumer<KafkaConnection> onEnd;
    private final RequestMemory.Share memory;
    private final KafkaFrameDecoder received;
    private final String listener;
    private final ClientLogin login;
    private long lastActivityNanos;
    private ClientSoftware software = ClientSoftware.UNKNOWN;
    private ConnectionState state = new ConnectionState.Idle();
    private Timers.@Nullable Timer unmuting;
    private @Nullable Runnable whenDisconnected;
    private boolean isNew = true;
    private boolean reading = true;
    private boolean dispatching;

    /**
     * Takes over an open stream.
     *
     * @param host provides the clock and the journal
     * @param memory limits the memory for long requests of all connections
     * @param maxRequestBytes {@code socket.request.max.bytes}
     * @param onEnd called once when the connection has ended, from either side
     */
    public KafkaConnection(
            Stream stream,
            RequestDispatcher dispatcher,
            Host host,
            RequestMemory memory,
            int maxRequestBytes,
            Consumer<KafkaConnection> onEnd) {
        this.stream = stream;
        this.dispatcher = dispatcher;
        this.host = host;
        this.onEnd = onEnd;
        this.memory = memory.share(this::serveNext);
        received = new KafkaFrameDecoder(maxRequestBytes, this.memory::take);
        listener = dispatcher.listenerOf(stream);
        login = dispatcher.newLogin(listener, stream.isInternal());
        lastActivityNanos = host.clock().nanos();
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        lastActivityNanos = host.clock().nanos();
        if (isNew) {
            isNew = false;
            onFirstBytes(bytes);
        }
        if (hasEnded()) {
            return;
        }
        received.add(bytes);
        state.onBytes();
        serveNext();
    }

    private void onFirstBytes(ByteBuffer bytes) {
        Optional<String> certificateName = stream.certificateName();
        if (bytes.remaining() >= Short.BYTES && bytes.getShort(bytes.position()) == TLS_HANDSHAKE) {
            refuse("the client began a TLS handshake, but this port has no TLS");
        } else if (certificateName.isPresent()) {
            try {
                login.takeCertificate(certificateName.get(), dispatcher.principalRules());
            } catch (LoginRefusedException e) {
                refuse(String.valueOf(e.getMessage()));
            }
        }
    }

    @Override
    public void onWritable() {
        serveNext();
    }

    @Override
    public void onClosed(String reason) {
        if (!hasEnded() && hasPartialFrame()) {
            host.journal()
                    .record("connection-closed", "peer=" + stream.peer() + " reason=" + reason + " within a frame");
        }
        end();
    }

    private boolean hasPartialFrame() {
        try {
            Optional<ByteBuffer> unserved = received.next();
            while (unserved.isPresent()) {
                unserved = received.next();
            }
            return received.isWithinFrame();
        } catch (WireFormatException e) {
            return true;
        }
    }

    /** {@return when bytes were last received or sent, in cluster time} */
    long lastActivityNanos() {
        return lastActivityNanos;
    }

    boolean hasEnded() {
        return state instanceof ConnectionState.Closed;
    }

    String peer() {
        return stream.peer();
    }

    boolean isInternal() {
        return stream.isInternal();
    }

    String listener() {
        return listener;
    }

    ClientLogin login() {
        return login;
    }

    ClientSoftware software() {
        return software;
    }

    /** Remembers the client library that the client has named, for all later requests on this connection. */
    void setClientSoftware(ClientSoftware named) {
        software = named;
    }

    /** {@return whether this response is still pending and the client has sent more data already} */
    boolean hasRequestBehind(PendingResponse response) {
        return state == response && received.waitingBytes() > 0;
    }

    /** Runs the task after the connection has ended, in place of an earlier task. */
    void onDisconnected(Runnable task) {
        whenDisconnected = task;
        if (hasEnded()) {
            task.run();
        }
    }

    /** Closes the connection, because the broker stops. */
    public void close() {
        if (!hasEnded()) {
            stream.close();
            end();
        }
    }

    /** Neither reads nor serves further requests for this time, because the client has exceeded a quota. */
    void mute(Duration time) {
        cancelUnmuting();
        if (!hasEnded()) {
            unmuting = host.timers().schedule(time, () -> {
                unmuting = null;
                serveNext();
            });
        }
    }

    private boolean isMuted() {
        return unmuting != null;
    }

    private void cancelUnmuting() {
        if (unmuting != null) {
            unmuting.cancel();
        }
    }

    /** Serves requests until a request waits for its response, or no complete request is left. */
    void serveNext() {
        if (dispatching) {
            return; // the handler has responded at once: the loop below continues
        }
        dispatching = true;
        try {
            Optional<ByteBuffer> request = nextRequest();
            while (request.isPresent()) {
                PendingResponse response = new PendingResponse(this);
                state = response;
                dispatcher.dispatch(request.get(), response);
                request = nextRequest();
            }
        } finally {
            dispatching = false;
        }
        regulateReading();
    }

    private Optional<ByteBuffer> nextRequest() {
        if (!(state instanceof ConnectionState.Idle) || isMuted() || !stream.isWritable()) {
            return Optional.empty();
        }
        try {
            return login.isLoggedIn() ? received.next() : received.next(login.maxRequestBytes());
        } catch (WireFormatException e) {
            refuse(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void regulateReading() {
        boolean wanted = !isMuted() && received.waitingBytes() < MAX_WAITING_BYTES;
        if (!hasEnded() && wanted != reading) {
            reading = wanted;
            stream.reading(wanted);
        }
    }

    /** Closes the connection because of the data that the client has sent. The reason goes into the journal. */
    void refuse(String reason) {
        host.journal().record("connection-refused", "peer=" + stream.peer() + " reason=" + reason);
        close();
    }

    /** Sends a response, and serves the next request. */
    void send(ByteBuffer... frame) {
        lastActivityNanos = host.clock().nanos();
        stream.send(frame);
        serveNext();
    }

    /** Sends a response, and closes the connection. The reason goes into the journal. */
    void sendLast(String reason, ByteBuffer... frame) {
        stream.send(frame);
        refuse(reason);
    }

    /** Drops the connection: the client sees a connection reset. */
    void reset() {
        stream.reset();
        end();
    }

    /**
     * Ends the request of this response.
     *
     * @return whether the client is still connected
     */
    boolean endExchange(PendingResponse response) {
        if (hasEnded()) {
            return false;
        }
        if (state != response) {
            throw new IllegalStateException("a request of " + peer() + " was answered twice");
        }
        state = new ConnectionState.Idle();
        memory.release();
        return true;
    }

    private void end() {
        if (hasEnded()) {
            return;
        }
        ConnectionState before = state;
        state = new ConnectionState.Closed();
        cancelUnmuting();
        before.onClosed();
        memory.release();
        onEnd.accept(this);
        if (whenDisconnected != null) {
            whenDisconnected.run();
        }
    }
}
