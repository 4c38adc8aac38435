package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.zookeeper.config.QuorumConfig;
import io.embeddedcluster.internal.zookeeper.gate.ClientGate;
import io.embeddedcluster.internal.zookeeper.handler.Authentication;
import io.embeddedcluster.internal.zookeeper.operator.ServerStatistics;
import io.embeddedcluster.internal.zookeeper.watch.WatchLimit;
import io.embeddedcluster.internal.zookeeper.watch.Watches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All client connections of one server, the session that each one serves, and the watches of these clients.
 *
 * <p>Threading: the node's event loop.
 */
public final class ClientConnections {

    private final Host host;
    private final QuorumConfig config;
    private final ServerStatistics statistics;
    private final OrphanedSessions orphans;
    private final Watches watches;
    private final Set<ClientConnection> all = new LinkedHashSet<>();
    private final Map<Long, ClientConnection> bySession = new TreeMap<>();

    /** Begins without connections, for one server in an ensemble of this size. */
    public ClientConnections(
            Host host, QuorumConfig config, ServerStatistics statistics, OrphanedSessions orphans, int serverCount) {
        this.host = host;
        this.config = config;
        this.statistics = statistics;
        this.orphans = orphans;
        this.watches = new Watches(new WatchLimit(serverCount, new HeapWarning(host)::warnOnce));
    }

    /** Accepts a new connection, or resets it if there are too many. */
    public StreamHandler accept(ClientProtocol protocol, ClientGate gate) {
        String reason = exceededLimit(gate);
        if (reason != null) {
            host.journal().record("client-refused", "peer=" + gate.peer() + " reason=" + reason);
            gate.reset();
            return new Refused();
        }
        ClientConnection connection = new ClientConnection(host, config, gate, this, protocol);
        all.add(connection);
        return connection;
    }

    /**
     * Returns the limit that a new connection would exceed, or null. As in ZooKeeper, the limit of all connections is checked
     * first, then the limit for the client's address. The latter does not apply to nodes of this cluster.
     */
    private @Nullable String exceededLimit(ClientGate gate) {
        int limit = config.maxConnections();
        if (limit > 0 && all.size() >= limit) {
            return "more than maxCnxns=" + limit;
        }
        // Reference zookeeper#configs-and-limits: the default of `maxClientCnxns` | 60 | no limit, because all clients
        // have the same address. If you set a limit, the connections of brokers do not count
        int limitPerAddress = config.maxConnectionsPerAddress();
        if (limitPerAddress == 0 || gate.isInternal()) {
            return null;
        }
        String address = Authentication.ipOf(gate.peer());
        long present = all.stream()
                .filter(each ->
                        !each.isInternal() && Authentication.ipOf(each.peer()).equals(address))
                .count();
        return present >= limitPerAddress ? "more than maxClientCnxns=" + limitPerAddress + " from " + address : null;
    }

    /** {@return the watches of the connected clients} */
    public Watches watches() {
        return watches;
    }

    ServerStatistics statistics() {
        return statistics;
    }

    OrphanedSessions orphans() {
        return orphans;
    }

    /** Called when a connection has ended. */
    void remove(ClientConnection connection) {
        all.remove(connection);
        bySession.remove(connection.session(), connection);
        watches.removeAll(connection);
    }

    /** Called when a connection starts to serve a session. An earlier connection of this session is closed. */
    void startServing(long session, ClientConnection connection) {
        closeSession(session, "session connected again");
        bySession.put(session, connection);
    }

    /** {@return the connection that serves this session, or null if this server has none} */
    @Nullable
    ClientConnection find(long session) {
        return bySession.get(session);
    }

    /** Closes the connection that serves this session, if this server has one. */
    public void closeSession(long session, String reason) {
        ClientConnection connection = bySession.get(session);
        if (connection != null) {
            connection.close(reason);
        }
    }

    /**
     * Called when a session has ended. Closes its connection, unless the client has closed the session and still waits for the
     * reply.
     */
    public void onSessionEnded(long session) {
        ClientConnection connection = bySession.get(session);
        if (connection != null && !connection.requests().endsSession()) {
            connection.close("session has ended");
        }
    }

    /** Closes all connections. */
    public void closeAll(String reason) {
        List.copyOf(all).forEach(connection -> connection.close(reason));
    }

    /** Closes the connections whose clients were silent for too long. */
    public void closeSilent() {
        long now = host.clock().nanos();
        for (ClientConnection connection : List.copyOf(all)) {
            boolean hasSession = connection.session() != 0;
            Duration silence = connection.silenceLimit();
            Duration limit = hasSession ? silence.plus(config.tick()) : silence;
            if (now - connection.lastActiveNanos() > limit.toNanos()) {
                if (!hasSession) {
                    statistics.sessionlessExpired();
                }
                connection.close("silent for more than " + limit.toMillis() + " ms");
            }
        }
    }

    /** {@return all connections, the oldest first} */
    public List<ClientConnection> all() {
        return List.copyOf(all);
    }

    /** Ignores the bytes that still arrive on a refused connection. */
    private static final class Refused implements StreamHandler {

        @Override
        public void onBytes(ByteBuffer bytes) {}

        @Override
        public void onClosed(String reason) {}
    }
}
