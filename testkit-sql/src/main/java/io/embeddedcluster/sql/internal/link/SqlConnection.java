package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.wire.CallProtocol;
import io.embeddedcluster.sql.internal.wire.MySqlProtocol;
import io.embeddedcluster.sql.internal.wire.PostgresProtocol;
import io.embeddedcluster.sql.internal.wire.Protocol;
import io.embeddedcluster.sql.internal.wire.Request;
import io.embeddedcluster.sql.internal.wire.Session;
import io.embeddedcluster.sql.internal.wire.SqlError;
import io.embeddedcluster.sql.internal.wire.UnreadableException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Moves the bytes of one connection. The server gets the next request only when the client has got the last answer. */
final class SqlConnection implements Protocol.Server {

    private static final Log LOG = Log.of(SqlConnection.class);

    /** The link copies a request a few times, and never copies a row. */
    private static final int MOST_REQUEST_BYTES = HeapShare.limit(Protocol.MOST_BYTES);

    private static final int MOST_ROW_BYTES = HeapShare.limitOfOne(Protocol.MOST_BYTES);

    /** The link reads no more if so many bytes wait behind a request or an answer. */
    private static final int MOST_WAITING_BYTES = 4 << 20;

    /** After a client has left, the link waits so long for the outcome of its last requests. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    /** The treatment of new bytes. */
    private enum Mode {
        CONNECTING,
        READS,
        HOLDS,
        LOSES,
        PASSES_BYTES,
        ENDED
    }

    final SqlNode node;
    final Protocol protocol;
    final Transaction transaction;
    final WritingFunctions functions = new WritingFunctions();
    private final ConnectionFacts facts;
    private final Stream client;
    private final int failoverCount;
    private final WaitingBytes ofClient = new WaitingBytes();
    private final WaitingBytes ofServer = new WaitingBytes();
    private final List<ByteBuffer> forClient = new ArrayList<>();
    private @Nullable Stream server;
    private Mode mode = Mode.CONNECTING;
    private @Nullable Exchange exchange;

    /** Null if the server owes no answer. */
    private @Nullable Runnable whenAnswered;

    /** The end of a request that the server has begun, and must not commit yet. */
    private @Nullable ByteBuffer heldCommit;

    private boolean holdsNextCommit;
    private boolean isAnswerHidden;
    private boolean isDemoted;
    private boolean getsUnaskedMessages;
    private boolean hasClientLeft;
    private boolean hasServerLeft;
    private boolean isLingering;
    private boolean isAdvancing;
    private Runnable whenClientLeaves = () -> {};

    SqlConnection(SqlNode node, Stream client) {
        this.node = node;
        this.client = client;
        failoverCount = node.failoverCount();
        facts = new ConnectionFacts(node);
        protocol = switch (node.server.dialect()) {
            case POSTGRESQL ->
                new PostgresProtocol(node.server.allowsTls(), node.ownPostgres().orElse(null), client::send);
            case MYSQL -> new MySqlProtocol(node.server.allowsTls());
            case H2 -> new CallProtocol();
        };
        transaction = new Transaction(node.host.name().value(), protocol.session(), functions);
    }

    /** Connects to the server, and returns the handler of the client. */
    StreamHandler open() {
        client.reading(false);
        server = node.host
                .network()
                .connect(node.server.address(), node.server.port(), new End(ofServer, this::onServerLeft));
        return new End(ofClient, () -> {
            hasClientLeft = true;
            whenClientLeaves.run();
        });
    }

    private void onServerLeft() {
        hasServerLeft = true;
        if (mode == Mode.CONNECTING) {
            node.whenUnreachable.run();
        }
    }

    private Stream server() {
        return Objects.requireNonNull(server);
    }

    String peer() {
        return client.peer();
    }

    boolean hasClient() {
        return !hasClientLeft;
    }

    /** {@return whether the present request meets a server that takes no writes} A transaction from before the failover may end first. */
    boolean isDemoted() {
        return isDemoted;
    }

    private void advance() {
        advanceAfter(() -> {});
    }

    /** A stream can report an event in the middle of a send. Such an event must wait until the present step has ended. */
    private void advanceAfter(Runnable step) {
        if (isAdvancing) {
            node.host.execute(() -> advanceAfter(step));
            return;
        }
        isAdvancing = true;
        step.run();
        move();
        isAdvancing = false;
    }

    private void move() {
        boolean hasMoved = true;
        while (mode == Mode.READS && hasMoved) {
            hasMoved = readServer() || readClient();
        }
        switch (mode) {
            case READS -> {
                // A hidden request can follow an answer, which must still pass the edge.
                if (!isAnswerHidden || hasServerLeft) {
                    flush();
                }
            }
            case PASSES_BYTES -> {
                flush();
                pass(ofServer, client);
                pass(ofClient, server());
            }
            case LOSES -> {
                ofClient.takeAll();
                ofServer.takeAll();
            }
            case CONNECTING, HOLDS, ENDED -> {}
        }
        passEnds();
        if (mode != Mode.ENDED
                && ((whenAnswered != null && heldCommit == null) || getsUnaskedMessages || mode == Mode.PASSES_BYTES)) {
            node.expecting.add(this);
        } else {
            node.expecting.remove(this);
        }
        if (mode != Mode.ENDED && mode != Mode.CONNECTING) {
            boolean isBusy = mode == Mode.HOLDS || (whenAnswered != null && !protocol.wantsParts());
            client.reading(server().isWritable() && !(isBusy && ofClient.sizeBytes() > MOST_WAITING_BYTES));
            server().reading((hasClientLeft || client.isWritable())
                    && !(mode == Mode.HOLDS && ofServer.sizeBytes() > MOST_WAITING_BYTES));
        }
    }

    private static void pass(WaitingBytes bytes, Stream target) {
        if (bytes.sizeBytes() > 0) {
            target.send(bytes.takeAll());
        }
    }

    /** A held request still reaches the server after its client has left. */
    private void passEnds() {
        if (mode == Mode.HOLDS) {
            return;
        }
        if (hasServerLeft || (hasClientLeft && (whenAnswered == null || protocol.wantsParts()))) {
            end(Stream::close);
        } else if (hasClientLeft && !isLingering) {
            isLingering = true;
            node.host.timers().schedule(LINGER, () -> {
                isLingering = false;
                if (mode == Mode.READS) {
                    pass(ofClient, server());
                    end(Stream::close);
                }
            });
        }
    }

    private boolean readServer() {
        Runnable next = whenAnswered;
        if (next != null && protocol.isAnswered()) {
            whenAnswered = null;
            isAnswerHidden = false;
            next.run();
            return true;
        }
        ByteBuffer message = read(protocol::nextMessage, ofServer);
        if (message == null && mode == Mode.READS && ofServer.sizeBytes() > MOST_ROW_BYTES) {
            refuse("a row", MOST_ROW_BYTES);
        }
        if (message != null && message.hasRemaining() && (!isAnswerHidden || protocol.isUnasked(message))) {
            forClient.add(message);
            getsUnaskedMessages |= next == null && protocol.session().isLoggedIn();
            if (protocol.isNotification(message)) {
                facts.noteNotification();
            }
        }
        return message != null || mode != Mode.READS;
    }

    // Reference databases#differences-from-a-direct-connection: The proxy passes one request at a time to the server,
    // so pipelined requests are slower.
    private boolean readClient() {
        if (ofClient.sizeBytes() > MOST_REQUEST_BYTES) {
            refuse("a request", MOST_REQUEST_BYTES);
            return false;
        }
        if (whenAnswered != null) {
            ByteBuffer part = read(protocol::nextPart, ofClient);
            if (part != null) {
                server().send(part);
            }
            return part != null;
        }
        Request request = read(protocol::nextRequest, ofClient);
        if (request != null) {
            flush();
            facts.noteRequest(request, protocol.session());
            Session session = protocol.session();
            isDemoted = session.isLoggedIn()
                    && (isDemoted || !session.isInTransaction())
                    && node.hasFailoverAfter(failoverCount);
            exchange = new Exchange(this, request);
            exchange.begin();
        }
        return request != null;
    }

    /** A driver reads the error only after it has sent its whole request, so the connection stays open for a moment. */
    private void refuse(String what, int mostBytes) {
        String error = "the link " + node.host.name() + " refuses " + what + " of more than " + (mostBytes >> 20)
                + " MiB, which would fill the heap of the test (expected: smaller values, or a larger -Xmx)";
        LOG.warn("{}", error);
        forClient.add(protocol.fatalError(error));
        flush();
        mode = Mode.LOSES;
        node.host.timers().schedule(LINGER, () -> advanceAfter(() -> close(error)));
    }

    // Reference databases#differences-from-a-direct-connection: The proxy closes a connection that has a malformed
    // message, or that exceeds [a limit](limits.md#sql-links).
    private <T> @Nullable T read(Function<WaitingBytes, @Nullable T> reader, WaitingBytes bytes) {
        try {
            return bytes.sizeBytes() == 0 ? null : reader.apply(bytes);
        } catch (UnreadableException unread) {
            node.noteUnread(peer(), String.valueOf(unread.getMessage()));
            mode = Mode.PASSES_BYTES;
        } catch (IllegalArgumentException malformed) {
            LOG.warn("the link {} ends a connection: {}", node.host.name(), malformed.getMessage());
            close(String.valueOf(malformed.getMessage()));
        } catch (BufferUnderflowException | IndexOutOfBoundsException truncated) {
            close("a message ends too early");
        }
        return null;
    }

    /** The end of the answer waits for {@link #flush}. */
    @Override
    public void ask(ByteBuffer request, boolean isHidden, Runnable then) {
        protocol.expectAnswer(request);
        isAnswerHidden = isHidden;
        whenAnswered = then;
        if (holdsNextCommit) {
            holdsNextCommit = false;
            int count = protocol.bytesBeforeCommit(request);
            heldCommit = request.duplicate().position(request.position() + count);
            server().send(request.slice(request.position(), count));
        } else {
            server().send(request.duplicate());
        }
    }

    @Override
    public void answer(ByteBuffer message) {
        WaitingBytes bytes = new WaitingBytes();
        bytes.add(message);
        Optional.ofNullable(protocol.nextMessage(bytes)).ifPresent(forClient::add);
    }

    void flush() {
        if (!forClient.isEmpty()) {
            client.send(forClient.toArray(ByteBuffer[]::new));
            forClient.clear();
        }
    }

    void close(String reason) {
        node.host.journal().record("connection-ended", "peer=" + peer() + " reason=" + reason);
        end(Stream::close);
    }

    private void end(Consumer<Stream> ending) {
        if (mode != Mode.ENDED) {
            mode = Mode.ENDED;
            facts.noteEnd();
            Optional.ofNullable(exchange).ifPresent(node.history::giveUp);
            ending.accept(client);
            ending.accept(server());
        }
    }

    /**
     * Returns the way of a request or an answer through the edge.
     *
     * @param canHoldCommit whether the passing begins a write that commits with its last bytes
     */
    Passage passage(Runnable passing, boolean canHoldCommit, Consumer<SqlError> failing) {
        return new Passage(node.host) {
            @Override
            protected void pass() {
                passing.run();
            }

            @Override
            protected void refuse(String error) {
                failing.accept(SqlError.valueOf(error));
            }

            @Override
            protected void stop(boolean isForEver) {
                mode = isForEver ? Mode.LOSES : Mode.HOLDS;
            }

            @Override
            protected void beginWithoutCommit() {
                if (canHoldCommit) {
                    holdsNextCommit = true;
                    passing.run();
                }
            }

            @Override
            protected void goOn() {
                whenClientLeaves = () -> {};
                mode = Mode.READS;
                ByteBuffer commit = heldCommit;
                heldCommit = null;
                advanceAfter(commit == null ? passing : () -> server().send(commit));
            }

            @Override
            protected void onDisconnect(Runnable task) {
                whenClientLeaves = task;
                if (hasClientLeft) {
                    task.run();
                }
            }

            @Override
            protected void reset() {
                end(Stream::reset);
            }

            @Override
            protected void close(String reason) {
                SqlConnection.this.close(reason);
            }
        };
    }

    private final class End implements StreamHandler {
        private final WaitingBytes waiting;
        private final Runnable whenClosed;

        End(WaitingBytes waiting, Runnable whenClosed) {
            this.waiting = waiting;
            this.whenClosed = whenClosed;
        }

        @Override
        public void onOpen() {
            mode = Mode.READS;
            advance();
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            waiting.add(bytes);
            advance();
        }

        @Override
        public void onWritable() {
            advance();
        }

        @Override
        public void onClosed(String reason) {
            whenClosed.run();
            advance();
        }
    }
}
