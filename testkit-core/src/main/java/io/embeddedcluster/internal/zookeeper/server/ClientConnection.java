package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Outbox;
import io.embeddedcluster.internal.zookeeper.config.QuorumConfig;
import io.embeddedcluster.internal.zookeeper.gate.ClientGate;
import io.embeddedcluster.internal.zookeeper.handler.Acls;
import io.embeddedcluster.internal.zookeeper.handler.Authentication;
import io.embeddedcluster.internal.zookeeper.operator.ConnectionStatistics;
import io.embeddedcluster.internal.zookeeper.operator.ConnectionView;
import io.embeddedcluster.internal.zookeeper.operator.FourLetterWords;
import io.embeddedcluster.internal.zookeeper.watch.Watcher;
import io.embeddedcluster.internal.zookeeper.wire.Acl;
import io.embeddedcluster.internal.zookeeper.wire.FrameDecoder;
import io.embeddedcluster.internal.zookeeper.wire.JuteFormatException;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.JuteWriter;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.ReplyHeader;
import io.embeddedcluster.internal.zookeeper.wire.WatchEvent;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a client. It decodes frames, passes them to the {@link ClientProtocol}, and stops reading while too many
 * requests have no reply or the client does not read its replies. {@link ConnectionState} is the state of the connection;
 * {@link RequestQueue} keeps the order of the replies.
 *
 * <p>A watch event is sent when the change is applied, before any reply that shows the change. As in ZooKeeper, a malformed
 * frame closes the connection. Threading: the node's event loop.
 */
final class ClientConnection implements StreamHandler, Watcher, ConnectionView {

    /** A client can send a thousand writes of 1 MB at once. They would fill the heap before the log has applied them. */
    private static final int MOST_WRITING_BYTES = 1 << 20;

    private final Host host;
    private final QuorumConfig config;
    private final ClientGate gate;
    private final ClientConnections connections;
    private final ClientProtocol protocol;
    private final FrameDecoder decoder;
    private final RequestQueue requests;
    private final Outbox outbox;
    private final ClientLogin login;
    private final ConnectionCounters counters;
    private final ConnectionObserver observer;
    private final long acceptedMillis;
    private ConnectionState state = new ConnectionState.New();
    private Runnable whenDisconnected = () -> {};
    private long lastActiveNanos;
    private long writingBytes;
    private boolean tooManyRequests;
    private boolean slowReader;

    ClientConnection(
            Host host, QuorumConfig config, ClientGate gate, ClientConnections connections, ClientProtocol protocol) {
        this.host = host;
        this.config = config;
        this.gate = gate;
        this.connections = connections;
        this.protocol = protocol;
        this.decoder = new FrameDecoder(HeapShare.limit(config.frameLimitBytes()));
        this.requests = protocol.queueOf(this);
        this.outbox = new Outbox(host, gate::send, this::reset);
        this.login = new ClientLogin(config, host.journal(), connections.statistics(), gate.peer());
        this.counters = new ConnectionCounters(connections.statistics());
        this.observer = gate.isInternal() ? ConnectionObserver.NONE : protocol.newObserver();
        this.acceptedMillis = host.clock().wallMillis();
        this.lastActiveNanos = host.clock().nanos();
    }

    // ---- from the network

    @Override
    public void onBytes(ByteBuffer bytes) {
        if (isClosed()) {
            return;
        }
        decoder.add(bytes);
        onActivity();
    }

    @Override
    public void onWritable() {
        if (!isClosed()) {
            onActivity();
        }
    }

    /**
     * Called when the client has sent or read something. While the client has replies to read, its pings are not handled, so
     * this keeps its session alive.
     */
    private void onActivity() {
        lastActiveNanos = host.clock().nanos();
        if (!gate.isWritable() && state instanceof ConnectionState.Serving serving) {
            protocol.touch(this, serving.session());
        }
        handleFrames();
        limitSlowReader();
    }

    // Reference zookeeper#configs-and-limits: a client does not read its answers | the answers pile up in the server |
    // the server stops handling the requests of this client until it reads
    /** Stops reading from a client that sends requests but does not read the replies, until it has read them. */
    private void limitSlowReader() {
        boolean isSlow = !gate.isWritable() && decoder.availableBytes() >= Stream.MAX_WRITABLE_BACKLOG_BYTES;
        if (isSlow != slowReader && !isClosed()) {
            slowReader = isSlow;
            gate.reading(!slowReader && !tooManyRequests);
        }
    }

    @Override
    public void onClosed(String reason) {
        if (!isClosed() && decoder.isWithinFrame()) {
            host.journal().record("client-closed", describe() + " reason=" + reason + " within a frame");
        }
        end();
    }

    /** Called when the process of another node of this cluster has ended. So its session can end before its timeout. */
    @Override
    public void onReset(String reason) {
        if (state instanceof ConnectionState.Serving serving) {
            connections.orphans().add(serving.session(), peer());
        }
        onClosed(reason);
    }

    private void handleFrames() {
        guarded(() -> {
            if (state instanceof ConnectionState.New && handlesFourLetterWord()) {
                return;
            }
            while (!tooManyRequests && gate.isWritable() && state instanceof ConnectionState.Receiving receiving) {
                ByteBuffer frame = decoder.next();
                if (frame == null) {
                    return;
                }
                counters.received(Integer.BYTES + frame.remaining());
                receiving.receive(protocol, this, new JuteReader(frame));
            }
        });
    }

    private void guarded(Runnable task) {
        try {
            task.run();
        } catch (JuteFormatException malformed) {
            close("malformed: " + malformed.getMessage());
        }
    }

    /** Before the first frame, a client can send a four-letter word instead of a length. Returns false if it has sent a length. */
    private boolean handlesFourLetterWord() {
        Integer word = decoder.peekInt();
        if (word == null) {
            return true;
        }
        FourLetterWords words = protocol.words();
        if (words.isWord(word)) {
            ByteBuffer bytes = decoder.peek(Integer.BYTES + words.argumentBytes(word));
            if (bytes != null) {
                answer(words, word, bytes.position(Integer.BYTES));
            }
            return true;
        }
        if (!protocol.isServing()) {
            close("not serving");
            return true;
        }
        return false;
    }

    private void answer(FourLetterWords words, int word, ByteBuffer argument) {
        state = new ConnectionState.AnsweringWord();
        counters.received(Integer.BYTES);
        byte[] answer = words.answer(word, argument).getBytes(StandardCharsets.UTF_8);
        if (answer.length > 0) {
            send(ByteBuffer.wrap(answer));
        }
        close(null);
    }

    // ---- requests and answers

    /** {@return the requests that have no reply yet} */
    RequestQueue requests() {
        return requests;
    }

    /** {@return the identities of the client} */
    ClientLogin login() {
        return login;
    }

    /** {@return the observer of the requests and replies} */
    ConnectionObserver observer() {
        return observer;
    }

    /** {@return a request of this client, as the rules of the edge get it} */
    EdgeRequest edgeRequest(OpCode op, String path) {
        return edgeRequest(op.name(), path);
    }

    private EdgeRequest edgeRequest(String api, String path) {
        SortedSet<RequestSubject> subjects = new TreeSet<>();
        if (!path.isEmpty()) {
            subjects.add(new RequestSubject("znode", path));
        }
        return new EdgeRequest(api, peer(), "", session(), subjects, isInternal());
    }

    /** Runs a task that a rule of the edge has held back, unless the connection is closed by now. */
    void unlessClosed(Runnable task) {
        if (!isClosed()) {
            guarded(task);
        }
    }

    /** Counts the bytes of a write that goes into the log. A negative number means that the write is applied. */
    void writing(int bytes) {
        writingBytes += bytes;
    }

    // Reference zookeeper#configs-and-limits: `globalOutstandingLimit` | limits the requests of all clients together |
    // limits the requests of each connection separately, so a fault that hits one client does not slow the other
    // clients
    /** Stops reading while too many requests have no reply, until half of them have one. Long writes stop it too, until they are applied. */
    void limitRequests() {
        int limit = config.maxOutstanding();
        if (!tooManyRequests && (requests.size() >= limit || writingBytes > MOST_WRITING_BYTES)) {
            tooManyRequests = true;
            gate.reading(false);
        } else if (tooManyRequests
                && !isClosed()
                && requests.size() <= limit / 2
                && writingBytes <= MOST_WRITING_BYTES) {
            tooManyRequests = false;
            gate.reading(!slowReader);
            host.execute(this::handleFrames);
        }
    }

    @Override
    public void process(WatchEvent event, List<Acl> acl) {
        if (config.operationRules().skipAcl() || Acls.permits(acl, Acls.READ, login.ids())) {
            JuteWriter out = new JuteWriter();
            new ReplyHeader(ReplyHeader.NOTIFICATION_XID, event.zxid(), 0).write(out);
            event.write(out);
            requests.event(() -> notify(out.toFrame(), event.path()));
        }
    }

    private void notify(ByteBuffer frame, String path) {
        counters.notified(frame.remaining());
        counters.sent();
        outbox.sendMessage(frame, () -> edgeRequest(EdgeRequest.MESSAGE, path));
    }

    /** Sends a reply without a body. */
    void sendHeader(int xid, long zxid, ZkErrorCode error) {
        JuteWriter out = new JuteWriter();
        new ReplyHeader(xid, zxid, error.code()).write(out);
        respond(out.toFrame());
    }

    /** Sends the reply to a login, before the replies to earlier requests. */
    void sendLoginAnswer(LoginAnswer answer) {
        respond(answer.frame());
        if (answer.end() != null) {
            close(answer.end());
        }
    }

    /** Sends the reply to a request. */
    void respond(ByteBuffer frame) {
        observer.replied(frame);
        counters.responded(frame.remaining());
        send(frame);
    }

    /** Counts a request that has its reply now. */
    void answered(PendingReply pending, long zxid) {
        counters.answered(pending, zxid, host.clock().millis());
    }

    void send(ByteBuffer frame) {
        counters.sent();
        outbox.send(frame);
    }

    // ---- for the handshake and for the server

    /** Starts or stops reading from the client. */
    void reading(boolean enabled) {
        gate.reading(enabled);
    }

    /**
     * Called when the connect request has arrived. No further request is handled until it is answered.
     *
     * @param session the session that the client wants to continue, or 0 for a new session
     * @param next handles the connect request; runs later if a test holds the session
     */
    void startHandshake(long session, Runnable next) {
        state = new ConnectionState.Handshaking();
        gate.assignSession(session);
        gate.runInOrder(() -> {
            if (!isClosed()) {
                next.run();
            }
        });
    }

    /** Serves this session from now on. */
    void serve(long session, int timeoutMillis) {
        state = new ConnectionState.Serving(session, timeoutMillis);
        connections.startServing(session, this);
        gate.assignSession(session);
        host.execute(this::handleFrames);
    }

    /** Resets the connection. */
    void reset() {
        host.journal().record("client-reset", describe());
        gate.reset();
        end();
    }

    /** Closes the connection after everything is sent. A reason, if there is one, goes into the journal. */
    void close(@Nullable String reason) {
        if (isClosed()) {
            return;
        }
        if (reason != null) {
            host.journal().record("client-closed", describe() + " reason=" + reason);
        }
        outbox.inOrder(gate::close);
        end();
    }

    private void end() {
        state = new ConnectionState.Closed(session());
        connections.remove(this);
        observer.closed();
        whenDisconnected.run();
    }

    /** Runs the task after the connection has ended, in place of an earlier task. */
    void onDisconnect(Runnable task) {
        whenDisconnected = task;
        if (isClosed()) {
            task.run();
        }
    }

    boolean isClosed() {
        return state instanceof ConnectionState.Closed;
    }

    /** {@return the client and its session, for the journal} */
    String describe() {
        return "peer=" + peer() + " session=0x" + Long.toHexString(session());
    }

    /** {@return the client: the name of a node, or {@code client} and its address} */
    String peer() {
        return gate.peer();
    }

    @Override
    public boolean isInternal() {
        return gate.isInternal();
    }

    ConnectionState state() {
        return state;
    }

    /** {@return when the client last sent or read something, in nanoseconds of the cluster's time} */
    long lastActiveNanos() {
        return lastActiveNanos;
    }

    // ---- for operators

    @Override
    public long session() {
        return state.session();
    }

    @Override
    public int timeoutMillis() {
        return state.timeoutMillis();
    }

    @Override
    public String address() {
        return Authentication.addressOf(peer());
    }

    @Override
    public boolean isReading() {
        return !(state instanceof ConnectionState.AnsweringWord);
    }

    @Override
    public int queuedCount() {
        return requests.size();
    }

    @Override
    public long acceptedMillis() {
        return acceptedMillis;
    }

    @Override
    public long silenceEndsNanos() {
        return lastActiveNanos + silenceLimit().toNanos();
    }

    /** {@return how long the client may be silent before the connection is closed} */
    Duration silenceLimit() {
        return state.timeoutMillis() > 0 ? Duration.ofMillis(state.timeoutMillis()) : config.sessionlessTimeout();
    }

    @Override
    public ConnectionStatistics statistics() {
        return counters.connection();
    }
}
