package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.zookeeper.config.QuorumConfig;
import io.embeddedcluster.internal.zookeeper.config.QuorumSpec;
import io.embeddedcluster.internal.zookeeper.replicated.Command;
import io.embeddedcluster.internal.zookeeper.replicated.ReplicatedState;
import io.embeddedcluster.internal.zookeeper.session.LocalSessions;
import io.embeddedcluster.internal.zookeeper.session.SessionIds;
import io.embeddedcluster.internal.zookeeper.session.SessionPassword;
import io.embeddedcluster.internal.zookeeper.wire.ConnectRequest;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import java.util.function.Consumer;

/**
 * Handles the connect request, which creates a session or moves an existing one to this connection.
 *
 * <p>Threading: the node's event loop.
 *
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperProgrammers.html#ch_zkSessions ZooKeeper Sessions
 */
public final class Handshake {

    /** The key from which session passwords are derived. As in ZooKeeper, it is the same on all servers. */
    private static final long PASSWORD_SECRET = 0x5e_55_10_4eL;

    private final QuorumConfig config;
    private final Host host;
    private final ClientService service;
    private final ReplicatedState state;
    private final ClientConnections connections;
    private final SessionPassword passwords = new SessionPassword(PASSWORD_SECRET);
    private final SessionIds sessionIds;

    /** Creates the handshake of one server at its start. */
    public Handshake(
            QuorumSpec spec, Host host, ClientService service, ReplicatedState state, ClientConnections connections) {
        this.config = spec.config();
        this.host = host;
        this.service = service;
        this.state = state;
        this.connections = connections;
        this.sessionIds = new SessionIds(spec.serverId(), host.clock().wallMillis());
    }

    /** Handles the first frame of a connection. */
    void begin(ClientConnection client, JuteReader frame) {
        ConnectRequest request = ConnectRequest.read(frame);
        service.statistics().connectRequested(request.sessionId() != 0);
        client.observer().connected(request.lastZxidSeen());
        ServedConnect connect = new ServedConnect(host, this, client, request);
        client.startHandshake(request.sessionId(), connect::start);
    }

    /** Decides on a request that the rules of the edge let pass. The outcome comes later if the log must be asked. */
    void decide(ClientConnection client, ConnectRequest request, Consumer<ConnectOutcome> outcome) {
        boolean readOnly = service.isReadOnly();
        if (readOnly && !Boolean.TRUE.equals(request.readOnly())) {
            outcome.accept(new ConnectOutcome.NotServed(
                    "the server is in read-only mode, and the client does not accept that"));
            return;
        }
        if (request.lastZxidSeen() > state.lastZxid()) {
            outcome.accept(new ConnectOutcome.NotServed("client has seen zxid 0x"
                    + Long.toHexString(request.lastZxidSeen()) + ", this server is at 0x"
                    + Long.toHexString(state.lastZxid())));
            return;
        }
        int timeoutMillis = negotiated(request.timeoutMillis());
        LocalSessions localSessions = service.localSessions();
        if (localSessions != null) {
            outcome.accept(decideReadOnly(localSessions, request, timeoutMillis));
        } else if (request.sessionId() == 0) {
            create(client, timeoutMillis, outcome);
        } else {
            move(client, request, timeoutMillis, outcome);
        }
    }

    private int negotiated(int askedMillis) {
        long min = config.minSessionTimeout().toMillis();
        long max = config.maxSessionTimeout().toMillis();
        return Math.toIntExact(Math.max(min, Math.min(max, askedMillis)));
    }

    private void create(ClientConnection client, int timeoutMillis, Consumer<ConnectOutcome> outcome) {
        long session = newSession();
        PendingReply pending =
                PendingReply.fromLog(0, OpCode.CREATE_SESSION, host.clock().millis());
        ask(client, new Command.CreateSession(session, timeoutMillis), timeoutMillis, decided -> {
            outcome.accept(decided);
            client.answered(pending, state.lastZxid());
        });
    }

    private long newSession() {
        return sessionIds.next(id -> state.sessions().find(id) != null);
    }

    private void move(
            ClientConnection client, ConnectRequest request, int timeoutMillis, Consumer<ConnectOutcome> outcome) {
        long session = request.sessionId();
        // As in ZooKeeper, the old connection is closed before the password is checked.
        connections.closeSession(session, "session connected again");
        if (passwords.matches(session, request.password())) {
            ask(client, new Command.MoveSession(session, timeoutMillis), timeoutMillis, outcome);
        } else {
            outcome.accept(new ConnectOutcome.SessionOver("wrong password for session 0x" + Long.toHexString(session)));
        }
    }

    private void ask(ClientConnection client, Command command, int timeoutMillis, Consumer<ConnectOutcome> outcome) {
        client.reading(false);
        long session = command.session();
        service.submit(
                client,
                command,
                result -> outcome.accept(
                        result.error().isOk() ? new ConnectOutcome.Accepted(session, timeoutMillis) : isOver(session)));
    }

    /**
     * Decides in read-only mode, in which sessions of the ensemble are refused, and local sessions work only if they are
     * enabled.
     */
    private ConnectOutcome decideReadOnly(LocalSessions sessions, ConnectRequest request, int timeoutMillis) {
        long session = request.sessionId();
        if (session == 0) {
            if (!config.localSessions()) {
                return new ConnectOutcome.NewSessionRefused();
            }
            long created = newSession();
            sessions.open(created, timeoutMillis, host.clock().nanos());
            return new ConnectOutcome.Accepted(created, timeoutMillis);
        }
        if (state.sessions().find(session) != null) {
            return new ConnectOutcome.NotServed(
                    "session 0x" + Long.toHexString(session) + " needs a server that is not in read-only mode");
        }
        connections.closeSession(session, "session connected again");
        return passwords.matches(session, request.password()) && sessions.contains(session)
                ? new ConnectOutcome.Accepted(session, timeoutMillis)
                : isOver(session);
    }

    private static ConnectOutcome isOver(long session) {
        return new ConnectOutcome.SessionOver("session 0x" + Long.toHexString(session) + " has ended");
    }

    // ---- for answers

    byte[] passwordOf(long session) {
        return passwords.of(session);
    }

    boolean isReadOnly() {
        return service.isReadOnly();
    }

    long lastZxid() {
        return state.lastZxid();
    }
}
