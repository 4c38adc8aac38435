package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.command.Tracking;
import io.embeddedcluster.redis.internal.command.TrackingMode;
import java.util.function.Predicate;

/** Describes clients as {@code CLIENT LIST} does, each in one line. */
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
        return subscriptions.has(client) ? "pubsub" : "normal";
    }

    String line(ClientState client, long nowMillis) {
        return "id=" + client.id()
                + " addr=" + client.address()
                + " laddr=" + localAddress(client)
                + " name=" + client.name()
                + " age=" + (nowMillis - client.connectedMillis()) / 1000
                + " idle=" + (nowMillis - client.lastCommandMillis()) / 1000
                + " flags=" + flags(client)
                + " db=" + client.database()
                + " sub=" + subscriptions.count(Subscriptions.Kind.CHANNEL, client)
                + " psub=" + subscriptions.count(Subscriptions.Kind.PATTERN, client)
                + " ssub=" + subscriptions.count(Subscriptions.Kind.SHARDED, client)
                + " multi="
                + client.transaction().map(open -> open.requests().size()).orElse(-1)
                + " cmd=" + client.lastCommand()
                + " user=default redir="
                + tracking.mode(client).map(TrackingMode::target).orElse(-1L)
                + " resp=" + client.protocolVersion()
                + " lib-name=" + client.libraryName()
                + " lib-ver=" + client.libraryVersion()
                + "\n";
    }

    private String flags(ClientState client) {
        String flags = (subscriptions.has(client) ? "P" : "")
                + (client.transaction().isPresent() ? "x" : "")
                + (isBlocked.test(client) ? "b" : "")
                + (tracking.mode(client).isPresent() ? "t" : "")
                + (tracking.isWithoutTarget(client) ? "R" : "")
                + (tracking.mode(client).filter(TrackingMode::isBroadcast).isPresent() ? "B" : "")
                + (client.isTouching() ? "" : "T");
        return flags.isEmpty() ? "N" : flags;
    }
}
