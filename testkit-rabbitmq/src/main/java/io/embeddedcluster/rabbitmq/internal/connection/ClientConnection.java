package io.embeddedcluster.rabbitmq.internal.connection;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rabbitmq.internal.channel.Broker;
import io.embeddedcluster.rabbitmq.internal.channel.Channel;
import io.embeddedcluster.rabbitmq.internal.channel.Login;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ByteQueue;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Frame;
import io.embeddedcluster.rabbitmq.internal.wire.FrameReader;
import io.embeddedcluster.rabbitmq.internal.wire.MalformedFieldException;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.MethodReader;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The socket of one client.
 *
 * <pre>
 * HEADER --&gt; FRAMES -- connection.close from either side, or an error --&gt; CLOSING --&gt; CLOSED
 *               \-- the socket ends; the channels still serve what has arrived ----------^
 * </pre>
 *
 * @spec https://www.rabbitmq.com/docs/heartbeats Heartbeats
 */
public final class ClientConnection implements StreamHandler {

    /** How long a node waits for channels to end, and how long it is silent before it drops a client that has not logged in. */
    private static final Duration CLOSE_DELAY = Duration.ofSeconds(3);

    /** How long a node waits for {@code connection.close-ok}. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    // Reference rabbitmq#times-and-behaviour: the header of a frame announces a size that is too large | the node stops
    // reading from the socket | the node reads up to about 1 MiB more before it stops
    /** A connection that takes no frames stops reading its socket when this many bytes wait. */
    private static final int MOST_WAITING_BYTES = 1 << 20;

    /** The node checks twice in each heartbeat timeout, and drops a client that has been silent for two timeouts and more. */
    private static final int MOST_SILENT_CHECKS = 5;

    // Reference rabbitmq#times-and-behaviour: a client resets its socket while a memory or disk alarm blocks it | the
    // node notices the reset at its first write to the socket | the node notices it when it sends the second heartbeat
    // or delivery
    /** TCP takes one write after the client has closed its socket. The next write fails. */
    private static final int MOST_LOST_WRITES = 1;

    private enum State {
        HEADER,
        FRAMES,
        CLOSING,
        /** A fault loses all bytes. */
        DEAF,
        /** After an error that no frame can follow, the node takes no frames until it closes the socket. */
        REFUSED,
        CLOSED
    }

    private final Broker broker;
    private final Host host;
    private final Stream stream;
    private final Wire wire;
    private final Handshake handshake;
    private final Consumer<ClientConnection> whenClosed;
    private final ByteQueue bytes = new ByteQueue();
    private final FrameReader frames = new FrameReader(bytes);
    private State state = State.HEADER;
    private @Nullable OpenConnection open;
    private Timers.@Nullable Timer timer;
    private int silentChecks;
    private int lostWriteCount;
    private boolean isServing;
    private boolean isReading = true;
    private boolean hasClientLeft;

    /** Takes a new socket, which waits until {@link #start}. */
    public ClientConnection(Broker broker, Stream stream, Consumer<ClientConnection> whenClosed) {
        this.broker = broker;
        this.host = broker.node().host();
        this.stream = stream;
        this.wire = new Wire(host, stream);
        this.handshake = new Handshake(broker.node(), wire);
        this.whenClosed = whenClosed;
        after(broker.node().config().handshakeTimeout(), () -> drop("handshake_timeout"));
    }

    /** Begins to serve the client. */
    public void start() {
        isServing = true;
        resume();
    }

    private void after(Duration time, Runnable step) {
        if (timer != null) {
            timer.cancel();
        }
        timer = host.timers().schedule(time, step);
    }

    @Override
    public void onBytes(ByteBuffer arrived) {
        if (state != State.DEAF) {
            silentChecks = 0;
            bytes.add(arrived);
            serve();
        }
    }

    void resume() {
        host.execute(this::serve);
    }

    private void serve() {
        if (isServing && state == State.HEADER && bytes.sizeBytes() >= Handshake.HEADER_BYTES) {
            state = State.FRAMES;
            if (!handshake.greet(bytes.take(Handshake.HEADER_BYTES))) {
                close();
            }
        }
        while (takesFrames() && serveFrame()) {
            // The next frame follows.
        }
        if (hasClientLeft && (takesFrames() || state != State.FRAMES || lostWriteCount > MOST_LOST_WRITES)) {
            if (state == State.FRAMES && open != null) {
                record("client unexpectedly closed TCP connection");
            }
            close();
        }
        boolean reads = takesFrames() || state == State.DEAF || bytes.sizeBytes() < MOST_WAITING_BYTES;
        if (reads != isReading && state != State.CLOSED) {
            isReading = reads;
            stream.reading(reads);
        }
    }

    private boolean takesFrames() {
        return state == State.CLOSING || (state == State.FRAMES && (open == null || open.takesFrames()));
    }

    /** {@return whether a whole frame had arrived} */
    private boolean serveFrame() {
        Frame frame;
        try {
            frame = frames.next(wire.frameMaxBytes());
        } catch (AmqpException broken) {
            fail(broken, 0);
            refuse();
            return false;
        }
        if (frame != null) {
            try {
                serve(frame);
            } catch (AmqpException error) {
                fail(error, 0);
            }
        }
        return frame != null;
    }

    private void serve(Frame frame) {
        if (state == State.CLOSING && (frame.channel() != 0 || frame.type() != Frame.METHOD)) {
            return;
        }
        if (open == null && frame.channel() != 0) {
            throw frame.unexpected();
        }
        if (!frame.isKnown()) {
            throw frame.broken("unknown_frame");
        }
        if (frame.type() == Frame.METHOD) {
            serveMethod(frame);
        } else if ((frame.type() == Frame.HEARTBEAT) != (frame.channel() == 0)) {
            throw frame.unexpected();
        } else if (open != null && frame.channel() != 0) {
            open.onContent(frame);
        }
    }

    // Reference rabbitmq#answers: malformed fields in an AMQP method of the class `connection` | 541 without a text |
    // 501, whose text shows the bytes
    // Reference rabbitmq#answers: a value of an unknown type in an AMQP field table | the socket closes | 501, whose
    // text shows the bytes
    /** Only an error of the connection's own methods names its method. A channel reports the errors of its methods itself. */
    private void serveMethod(Frame frame) {
        int code = frame.payload().getInt(0);
        try {
            MethodReader.read(frame.payload())
                    .ifPresentOrElse(method -> serve(frame, method), () -> drop("unknown method"));
        } catch (MalformedFieldException e) {
            fail(
                    ReplyCode.FRAME_ERROR.because(
                            "cannot decode " + Text.numbers(frame.payload().position(Integer.BYTES))),
                    code);
        } catch (AmqpException error) {
            fail(error, frame.channel() == 0 ? code : 0);
        }
    }

    private void serve(Frame frame, ClientMethod method) {
        if (frame.channel() == 0
                && method.id() == MethodId.CONNECTION_CLOSE
                && (open != null || state == State.CLOSING)) {
            closeOnRequest();
        } else if (state == State.CLOSING) {
            if (method.id() == MethodId.CONNECTION_CLOSE_OK) {
                close();
            }
        } else if (open == null) {

            handshake.take(method).ifPresent(this::opened);
        } else if (frame.channel() != 0) {
            open.onMethod(frame.channel(), method);
        } else if (method.id() == MethodId.CONNECTION_UPDATE_SECRET) {
            send(ServerMethod.Fixed.UPDATE_SECRET_OK);
        } else {
            throw ReplyCode.CHANNEL_ERROR.because("unexpected method in connection state running");
        }
    }

    private void opened(Handshake.Agreement agreement) {
        OpenConnection connection = new OpenConnection(this, broker, wire, agreement);
        open = connection;
        Objects.requireNonNull(timer).cancel();
        if (connection.heartbeatSeconds() > 0) {
            beatLater(connection);
        }
    }

    private void beatLater(OpenConnection connection) {
        after(Duration.ofSeconds(connection.heartbeatSeconds()).dividedBy(2), () -> {
            silentChecks = connection.holdsClientBack() ? 0 : silentChecks + 1;
            if (silentChecks > MOST_SILENT_CHECKS) {
                missHeartbeats();
            } else {
                connection.inOrder(wire::beat);
                countWrite();
                beatLater(connection);
            }
        });
    }

    /** Drops the client as if it had sent no heartbeats. */
    public void missHeartbeats() {
        drop("missed heartbeats from client");
    }

    private void send(ServerMethod method) {
        inOrder(() -> wire.write(0, method));
    }

    private void inOrder(Runnable step) {
        if (open == null) {
            step.run();
        } else {
            open.inOrder(step);
        }
    }

    private void closeOnRequest() {
        Runnable answer = () -> send(ServerMethod.Fixed.CONNECTION_CLOSE_OK);
        boolean wasClosing = state == State.CLOSING;
        state = State.CLOSING;
        after(CLOSE_TIMEOUT, this::close);
        if (open == null || wasClosing) {
            answer.run();
        } else {
            open.drain(answer);
        }
    }

    /** Closes the connection with an error. */
    public void fail(AmqpException error, int methodCode) {
        if (state == State.HEADER || state == State.FRAMES) {
            closeWith(error, methodCode);
        }
    }

    /** A client that has asked to close still waits for its channels, so it gets their errors too. */
    void channelFailed(AmqpException error, int methodCode) {
        if (state == State.FRAMES || state == State.CLOSING) {
            closeWith(error, methodCode);
        }
    }

    private void closeWith(AmqpException error, int methodCode) {
        record(error.text());
        if (open != null) {
            open.abort();
        }
        if (handshake.tellsOf(error)) {
            state = State.CLOSING;
            send(new ServerMethod.Close(
                    MethodId.CONNECTION_CLOSE,
                    error,
                    open == null && error.code() == ReplyCode.ACCESS_REFUSED ? 0 : methodCode));
            after(open == null ? CLOSE_DELAY : CLOSE_TIMEOUT, this::close);
        } else {
            refuse();
        }
    }

    private void refuse() {
        if (state != State.CLOSED) {
            state = State.REFUSED;
            after(CLOSE_DELAY, this::close);
        }
    }

    // Reference rabbitmq#behaviour-under-faults: a dropped frame | if a fault drops a frame, all later data in this
    // direction of the connection is lost too
    /** A fault holds a request back. If it does so for ever, all later bytes are lost too, as if the network had failed. */
    void stalls(boolean isForEver) {
        if (isForEver) {
            state = State.DEAF;
        }
    }

    private void record(String reason) {
        host.journal()
                .record(
                        "connection-closed",
                        "client=" + (open == null ? stream.peer() : open.login().client()) + " reason=" + reason);
    }

    private void drop(String reason) {
        if (state != State.CLOSED) {
            record(reason);
            reset();
        }
    }

    void reset() {
        wire.flush();
        stream.reset();
        ended();
    }

    /** Closes the socket after all frames that were written. */
    public void close() {
        wire.flush();
        stream.close();
        ended();
    }

    private void ended() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        Optional.ofNullable(timer).ifPresent(Timers.Timer::cancel);
        whenClosed.accept(this);
        OpenConnection connection = open;
        if (connection != null) {
            after(CLOSE_DELAY, connection::abort);
            connection.drain(Objects.requireNonNull(timer)::cancel);
        }
    }

    // Reference rabbitmq#behaviour-under-faults: a publisher dies during a memory or disk alarm | The node reads
    // nothing from a blocked connection, so it does not notice the death. The dead client keeps its unacknowledged
    // messages and exclusive queues until the alarm ends. Only then does the node read the client's last published
    // messages
    // Reference rabbitmq#behaviour-under-faults: a publisher dies while a memory or disk alarm blocks it, and the node
    // keeps sending to it | The second heartbeat or delivery fails, so the node closes the connection. Published
    // messages that the node has not read yet are lost
    /** A node that holds its client back does not read, so only a heartbeat or a delivery can find the end of the socket. */
    void countWrite() {
        if (hasClientLeft && open != null && open.holdsClientBack()) {
            lostWriteCount++;
            resume();
        }
    }

    /** The frames that have arrived before the end of the socket still count, also if a fault or an alarm delays them. */
    @Override
    public void onClosed(String reason) {
        hasClientLeft = true;
        serve();
    }

    @Override
    public void onWritable() {
        channels().forEach(Channel::onWritable);
    }

    /** An alarm of any node has begun or ended. */
    public void alarmsChanged() {
        if (open != null && state == State.FRAMES) {
            open.alarmsChanged();
        }
    }

    /** {@return the other end, as a fault sees it} */
    public String peer() {
        return stream.peer();
    }

    /** {@return the user of the connection; empty before its handshake has ended} */
    public Optional<Login> login() {
        return Optional.ofNullable(open).map(OpenConnection::login);
    }

    /** {@return the channels of an open connection} */
    public List<Channel> channels() {
        return open == null ? List.of() : open.channels();
    }

    /** {@return the connection as the management API shows it; empty if it is not open} */
    public Optional<ConnectionView> view() {
        return Optional.ofNullable(open).filter(any -> state == State.FRAMES).map(OpenConnection::view);
    }
}
