package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Outbox;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.insight.Statistics;
import io.embeddedcluster.redis.internal.recording.ConnectionRecorder;
import io.embeddedcluster.redis.internal.recording.RedisRecording;
import io.embeddedcluster.redis.internal.sentinel.SentinelSeat;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyWriter;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client. It serves one request after the other, so the replies keep the order of the requests. A command that waits also
 * holds back all requests behind it.
 */
final class ClientConnection implements StreamHandler, ClientState.Connection {

    /** If this many bytes of replies wait for a client, the server serves its next request only when the client has read them. */
    private static final int MOST_UNREAD_BYTES = HeapShare.limit(64 << 20);

    /** The replies to a pipeline leave together, in pieces of about this size. */
    private static final int PIECE_BYTES = 16 << 10;

    private final Host host;
    private final RedisServer server;
    private final Stream stream;
    private final Outbox outbox;
    private final OutputBuffer output;

    /** Faults of requests are for the application. They spare the requests of sentinels. */
    private final boolean isOfSentinel;

    private final ClientState client;
    private final FrozenTopology frozenTopology;
    private final RedisRecording recording;
    private final RequestReader requests = new RequestReader(this::roomBytes);

    /** The bytes of requests and replies with which this client counts for the heap. */
    private long countedBytes;

    /** Exists from the first bytes that arrive while the history is on. */
    private @Nullable ConnectionRecorder recorder;
    /** Handles the connection if the client is another server that copies the data of this one. */
    private @Nullable StreamHandler replica;

    private boolean isServing;

    /** Whether the server has ended the connection; its last bytes can still wait behind a delayed message. */
    private boolean isOver;

    private boolean isInLoop;

    /** Whether a fault holds back the present request or its reply. */
    private boolean isDisturbed;

    private Runnable whenDisconnected = () -> {};

    /** Whether the client has read too slowly, so that it gets nothing more. */
    private boolean isDropped;

    /** The messages to the client while its own command runs. They follow the reply to this command. */
    private final List<Reply> heldMessages = new ArrayList<>();

    private boolean isRunning;

    /** The replies that leave when the loop has served all requests that have arrived. */
    private @Nullable ReplyWriter unsent;

    ClientConnection(Host host, RedisServer server, Stream stream, ClientState client, NodeSetup setup) {
        this.host = host;
        this.server = server;
        this.stream = stream;
        this.output = new OutputBuffer(stream);
        this.outbox = new Outbox(host, this::transmit, this::reset);
        this.isOfSentinel = stream.peer().startsWith(SentinelSeat.KIND);
        this.client = client;
        this.frozenTopology = setup.frozenTopology();
        this.recording = setup.recording();
        client.connect(this, host.clock().wallMillis());
        server.add(client);
        server.limits.refusalOfNewClient().ifPresent(error -> {
            isOver = true;
            server.forget(client);
            host.execute(() -> {
                write(error);
                close("maxclients");
            });
        });
    }

    private void transmit(ByteBuffer bytes) {
        if (isDropped) {
            return;
        }
        if (server.limits.dropsFor(client, output.bytes(), bytes.remaining(), roomBytes())) {
            isDropped = true;
            isOver = true;
            output.discard();
            host.execute(this::end); // The server may be going through its subscribers.
        } else {
            server.statistics.add(Statistics.Counter.TOTAL_NET_OUTPUT_BYTES, bytes.remaining());
            output.add(bytes);
        }
        countHeap();
    }

    private void countHeap() {
        long queuedBytes =
                client.transaction().isPresent() ? client.transaction().get().heapBytes() : 0;
        long bytes = isOver ? 0 : requests.heldBytes() + queuedBytes + output.bytes();
        if (bytes != countedBytes) {
            server.heap.addClientBytes(bytes - countedBytes);
            countedBytes = bytes;
        }
    }

    private long roomBytes() {
        return server.heap.roomOfClient(countedBytes);
    }

    private @Nullable InstalledRules rules() {
        return isOfSentinel ? null : host.edge().rules();
    }

    @Override
    public boolean isOfSentinel() {
        return isOfSentinel;
    }

    @Override
    public long inputBytes() {
        return requests.heldBytes();
    }

    @Override
    public long outputBytes() {
        return output.bytes();
    }

    @Override
    public void send(Reply message) {
        if (isRunning) {
            heldMessages.add(message);
        } else {
            server.send(() -> writeMessage(message));
        }
    }

    private void writeMessage(Reply message) {
        Optional<SortedSet<RequestSubject>> subjects =
                rules() == null ? Optional.empty() : PushedMessages.subjects(message);
        if (subjects.isEmpty()) {
            write(message);
            return;
        }
        flush();
        ReplyWriter writer = new ReplyWriter(client.protocolVersion());
        writer.write(message);
        outbox.sendMessage(
                writer.toBuffer(),
                () -> new EdgeRequest(
                        EdgeRequest.MESSAGE, stream.peer(), client.name(), client.id(), subjects.get(), false));
    }

    @Override
    public void close() {
        end();
    }

    @Override
    public String localAddress() {
        return stream.localAddress();
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        if (replica != null) {
            replica.onBytes(bytes);
            return;
        }
        if (recording.isOn() && !stream.isInternal()) {
            recorder().received(bytes);
        }
        // A client can send a whole pipeline before it reads a reply. So the server always reads, up to a limit.
        if (requests.waitingBytes() > roomBytes()) {
            if (!isServing) {
                write(HeapMeter.refusal("The pipeline, with those of other clients,")
                        .reply());
            }
            close("more than " + roomBytes() + " bytes of requests wait");
            return;
        }
        server.statistics.add(Statistics.Counter.TOTAL_NET_INPUT_BYTES, bytes.remaining());
        client.noteActivity(host.clock().wallMillis());
        requests.add(bytes);
        serveNext();
    }

    private ConnectionRecorder recorder() {
        if (recorder == null) {
            recorder = new ConnectionRecorder(
                    recording, host.name().value(), client, server.commands(), requests.copy(), isServing);
        }
        return recorder;
    }

    @Override
    public void onWritable() {
        output.send();
        serveNext();
    }

    @Override
    public void onClosed(String reason) {
        if (replica != null) {
            replica.onClosed(reason);
        } else {
            runRemaining();
        }
        forget();
    }

    /** Redis runs all requests that it has read, up to a command that blocks. Here, they may still wait behind a reply that waits for the disk. */
    private void runRemaining() {
        try {
            while (!isOver && !isDisturbed && !client.isEnding() && !server.isBlocked(client)) {
                Optional<List<Bytes>> request = requests.next();
                InstalledRules rules = rules();
                if (request.isEmpty()
                        || (rules != null
                                && !rules.onRequest(atEdge(request.get())).isPass())) {
                    return;
                }
                run(request.get(), reply -> {});
            }
        } catch (RequestException malformed) {
            host.journal().record("connection-refused", "peer=" + stream.peer() + " reason=" + malformed.getMessage());
        }
    }

    /** Serves requests until none has arrived, or until one waits. The reply to a request calls this method again, and returns to the loop. */
    private void serveNext() {
        if (isInLoop) {
            return;
        }
        isInLoop = true;
        try {
            while (!isServing
                    && !isOver
                    && stream.isOpen()
                    && (output.bytes() == 0 || output.bytes() < Math.min(MOST_UNREAD_BYTES, roomBytes() / 2))) {
                requests.setStrange(server.users.needLoginOf(client));
                Optional<List<Bytes>> request = requests.next();
                if (request.isEmpty()) {

                    return;
                }
                if (isHttp(request.get().get(0))) {
                    end();
                    return;
                }
                isServing = true;
                serve(request.get());
            }
        } catch (RequestException e) {
            write(Reply.error(String.valueOf(e.getMessage())));
            end();
        } finally {
            isInLoop = false;
            flush();
            countHeap();
        }
    }

    /** {@return whether a browser sends the request} A web page could otherwise send commands. */
    private static boolean isHttp(Bytes command) {
        return command.isWord("post") || command.isWord("host:");
    }

    private void serve(List<Bytes> request) {
        if (stream.isInternal() && request.get(0).isWord("psync")) {
            flush();
            client.becomeReplica();
            replica = server.copies().replication().attach(stream, request);
            return;
        }
        InstalledRules rules = rules();
        if (rules == null) {
            run(request, this::answer);
            return;
        }
        EdgeRequest atEdge = atEdge(request);
        Consumer<Reply> answerAtEdge =
                reply -> new Step(request, true, () -> answer(reply)).release(EdgeReplies.mark(atEdge, reply));
        new Step(request, false, () -> run(request, answerAtEdge)).admit(atEdge);
    }

    private void run(List<Bytes> request, Consumer<Reply> answer) {
        isRunning = true;
        try {
            server.executeRenamed(
                    client,
                    request,
                    frozenTopology.isActive()
                            ? reply -> answer.accept(frozenTopology.replace(request, reply))
                            : answer);
        } catch (RuntimeException | StackOverflowError defect) {
            write(Reply.error("ERR the testkit itself has failed, and the test will fail too"));
            end();
            throw defect;
        }
        isRunning = false;
        sendHeldMessages();
    }

    @Override
    public void sendHeldMessages() {
        if (!heldMessages.isEmpty()) {
            heldMessages.forEach(this::writeMessage);
            heldMessages.clear();
        }
    }

    private EdgeRequest atEdge(List<Bytes> sent) {
        List<Bytes> request = server.commands().renamed().original(sent);
        return new EdgeRequest(
                request.get(0).text().toUpperCase(Locale.ROOT),
                stream.peer(),
                client.name(),
                client.id(),
                new TreeSet<>(server.subjects(request)),
                false);
    }

    /** Sends the reply to the present request, and serves the next one. */
    private void answer(Reply reply) {
        isDisturbed = false;
        // The confirmations of subscriptions are messages, which CLIENT REPLY OFF does not stop.
        boolean isSent = (client.wantsReply() || reply instanceof Reply.Sequence) && stream.isOpen();
        server.replied(client, isSent && !(reply instanceof Reply.Failure));
        if (recorder != null) {
            recorder.served(reply, isSent);
        }
        if (isSent) {
            write(reply);
        }
        isServing = false;
        if (client.isEnding()) {
            end();
        } else {
            serveNext();
        }
    }

    private void write(Reply reply) {
        ReplyWriter writer = unsent == null ? newWriter() : unsent;
        writer.setVersion(client.protocolVersion());
        writer.write(reply);
        unsent = writer;
        // A fault can end the node at the next request.
        if (!isInLoop || writer.size() >= PIECE_BYTES || rules() != null) {
            flush();
        }
    }

    /** If more requests wait, their replies follow in the same buffer. */
    private ReplyWriter newWriter() {
        long capacityBytes =
                isInLoop && rules() == null ? Math.min(5L * requests.waitingBytes(), PIECE_BYTES + 512) : 0;
        return new ReplyWriter(client.protocolVersion(), (int) capacityBytes);
    }

    private void flush() {
        ReplyWriter writer = unsent;
        if (writer != null) {
            unsent = null;
            outbox.send(writer.toBuffer());
        }
    }

    private void end() {
        flush();
        isOver = true;
        outbox.inOrder(output::close);
        if (replica != null) {
            replica.onClosed("the server has closed the connection");
        }
        forget();
    }

    private void reset() {
        flush();
        stream.reset();
        forget();
    }

    private void forget() {
        isOver = true;
        countHeap();
        server.forget(client);
        if (recorder != null) {
            recorder.closed();
        }
        whenDisconnected.run();
    }

    private void close(String reason) {
        host.journal().record("connection-refused", "peer=" + stream.peer() + " reason=" + reason);
        end();
    }

    /** A request or its reply at the edge. After a drop, no reply follows, so the connection serves nothing behind this request. */
    private final class Step extends Passage {

        private final List<Bytes> request;
        private final Runnable step;
        private final boolean isServed;

        Step(List<Bytes> request, boolean isServed, Runnable step) {
            super(host);
            this.request = request;
            this.isServed = isServed;
            this.step = step;
        }

        @Override
        protected void pass() {
            step.run();
        }

        @Override
        protected void passTwice() {
            run(request, first -> pass());
        }

        @Override
        protected void stop(boolean isForEver) {
            isDisturbed = true;
        }

        @Override
        protected void onDisconnect(Runnable task) {
            whenDisconnected = task;
            if (!stream.isOpen()) {
                task.run();
            }
        }

        @Override
        protected void refuse(String error) {
            if (!isServed) {
                server.refused(client, request);
            }
            answer(Reply.error(error));
        }

        @Override
        protected void reset() {
            ClientConnection.this.reset();
        }

        @Override
        protected void close(String reason) {
            ClientConnection.this.close(reason);
        }
    }
}
