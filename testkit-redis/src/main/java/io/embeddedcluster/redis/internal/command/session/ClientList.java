package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.command.Tracking;
import io.embeddedcluster.redis.internal.command.TrackingMode;
import java.util.function.Predicate;

/** Describes clients as {@code CLIENT LIST} does, each in one line. The fields for the inner buffers of Redis are 0. */
public final class ClientList {

    private final Subscriptions subscriptions;
    private final Tracking tracking;
    private final Predicate<ClientState> isBlocked;

    /** @param isBlocked tells whether a client waits for a value */
    public ClientList(Subscriptions subscriptions, Tracking tracking, Predicate<ClientState> isBlocked) {
        this.subscriptions = subscriptions;
        this.tracking = tracking;
        this.isBlocked = isBlocked;
    }

    /** {@return the address of the server that the client has connected to} */
    static String localAddress(ClientState client) {
        return client.connection().map(ClientState.Connection::localAddress).orElse("");
    }

    String type(ClientState client) {
        return client.isReplica() ? "replica" : subscriptions.has(client) ? "pubsub" : "normal";
    }

    /** {@return the line of a client, with its line break} */
    public String line(ClientState client, long nowMillis) {
        long input = client.connection().map(ClientState.Connection::inputBytes).orElse(0L);
        long output =
                client.connection().map(ClientState.Connection::outputBytes).orElse(0L);
        return "id=" + client.id()
                + " addr=" + client.address()
                + " laddr=" + localAddress(client)
                + " fd=" + client.id() + " name=" + client.name()
                + " age=" + (nowMillis - client.connectedMillis()) / 1000
                + " idle=" + (nowMillis - client.lastCommandMillis()) / 1000
                + " flags=" + flags(client)
                + " db=" + client.database()
                + " sub=" + subscriptions.count(Subscriptions.Kind.CHANNEL, client)
                + " psub=" + subscriptions.count(Subscriptions.Kind.PATTERN, client)
                + " ssub=" + subscriptions.count(Subscriptions.Kind.SHARDED, client)
                + " multi="
                + client.transaction().map(open -> open.requests().size()).orElse(-1)
                + " qbuf=" + input + " qbuf-free=0 argv-mem=0 multi-mem=0 rbs=0 rbp=0 obl=0 oll=0 omem=" + output
                + " tot-mem=" + (input + output)
                + " events=" + (output > 0 ? "rw" : "r") + " cmd=" + client.lastCommand() + " user=" + client.user()
                + " redir="
                + tracking.mode(client).map(TrackingMode::target).orElse(-1L)
                + " resp=" + client.protocolVersion()
                + " lib-name=" + client.libraryName()
                + " lib-ver=" + client.libraryVersion()
                + "\n";
    }

    private String flags(ClientState client) {
        String flags = (client.isReplica() ? "S" : "")
                + (subscriptions.has(client) ? "P" : "")
                + (client.transaction().isPresent() ? "x" : "")
                + (isBlocked.test(client) ? "b" : "")
                + (tracking.mode(client).isPresent() ? "t" : "")
                + (tracking.isWithoutTarget(client) ? "R" : "")
                + (tracking.mode(client).filter(TrackingMode::isBroadcast).isPresent() ? "B" : "")
                + (client.isTouching() ? "" : "T");
        return flags.isEmpty() ? "N" : flags;
    }
}
