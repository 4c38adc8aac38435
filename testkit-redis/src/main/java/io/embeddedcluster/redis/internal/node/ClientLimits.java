package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.OutputLimit;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.insight.Statistics;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The limits for the number of clients, for their idle time, and for the bytes that wait for them. */
final class ClientLimits {

    private final Host host;
    private final Settings settings;
    private final RedisServer server;

    /** Since when some clients are above their soft limit, in milliseconds of cluster time. */
    private final Map<ClientState, Long> slowSinceMillis = new LinkedHashMap<>();

    private Map<String, OutputLimit> outputLimits;

    ClientLimits(Host host, Settings settings, RedisServer server) {
        this.host = host;
        this.settings = settings;
        this.server = server;
        this.outputLimits = OutputLimit.parse(settings.text(OutputLimit.SETTING));
        settings.onChange(() -> outputLimits = OutputLimit.parse(settings.text(OutputLimit.SETTING)));
    }

    /** {@return the error for the client that has just connected, if the server has too many clients} */
    Optional<Reply> refusalOfNewClient() {
        boolean isRefused = server.clients.count() > settings.number("maxclients");
        server.statistics.add(
                isRefused ? Statistics.Counter.REJECTED_CONNECTIONS : Statistics.Counter.TOTAL_CONNECTIONS_RECEIVED, 1);
        return isRefused
                ? Optional.of(Reply.error("ERR max number of clients "
                        + (server.cluster().isPresent() ? "+ cluster connections " : "") + "reached"))
                : Optional.empty();
    }

    /** Must be called often. Closes the connections of idle clients. */
    void tick() {
        long seconds = settings.number("timeout");
        long nowMillis = host.clock().wallMillis();
        for (ClientState client : seconds == 0 ? List.<ClientState>of() : List.copyOf(server.clients.all())) {
            if (server.isBlocked(client)) {
                client.noteActivity(nowMillis);
            } else if (nowMillis / 1_000 - client.lastCommandMillis() / 1_000 > seconds
                    && !client.isReplica()
                    && !server.subscriptions.has(client)
                    && !server.monitors.has(client)) {
                host.journal().record("client-dropped", "peer=" + client.address() + " reason=timeout");
                client.connection().ifPresent(ClientState.Connection::close);
            }
        }
    }

    /**
     * Returns whether the server ends a connection because so many bytes wait for the client.
     *
     * @param roomBytes the part of the heap for this client. Only messages exceed it, because the server runs no request of a client that is far behind
     */
    boolean dropsFor(ClientState client, long waitingBytes, long addedBytes, long roomBytes) {
        long bytes = waitingBytes + addedBytes;
        boolean isListener = server.subscriptions.has(client) || server.monitors.has(client);
        OutputLimit limit =
                Objects.requireNonNull(outputLimits.get(server.subscriptions.has(client) ? "pubsub" : "normal"));
        if (limit.softBytes() == 0 || bytes < limit.softBytes()) {
            forget(client);
        } else {
            slowSinceMillis.putIfAbsent(client, host.clock().millis());
        }
        Long since = slowSinceMillis.get(client);
        boolean isOver = (isListener && waitingBytes > roomBytes)
                || bytes >= (limit.hardBytes() > 0 ? limit.hardBytes() : Stream.MAX_BACKLOG_BYTES)
                || (since != null && (host.clock().millis() - since) / 1_000 > limit.softSeconds());
        if (isOver) {
            server.statistics.add(Statistics.Counter.CLIENT_OUTPUT_BUFFER_LIMIT_DISCONNECTIONS, 1);
            host.journal()
                    .record(
                            "client-dropped",
                            "peer=" + client.address() + " reason=" + OutputLimit.SETTING + " bytes=" + bytes);
        }
        return isOver;
    }

    void forget(ClientState client) {
        slowSinceMillis.remove(client);
    }
}
