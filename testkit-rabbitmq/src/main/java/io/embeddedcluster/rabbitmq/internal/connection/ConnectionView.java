package io.embeddedcluster.rabbitmq.internal.connection;

import io.embeddedcluster.rabbitmq.internal.channel.ChannelView;
import io.embeddedcluster.rabbitmq.internal.channel.Login;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.List;

/**
 * An open connection as the management API shows it.
 *
 * @param peerAddress the client's end of the socket, as {@code host:port}
 * @param localAddress the node's end of the socket, as {@code host:port}
 * @param openedMillis on the node's wall clock
 * @param isBlocked whether an alarm has stopped the client
 */
public record ConnectionView(
        Login login,
        String peerAddress,
        String localAddress,
        long openedMillis,
        ClientMethod.StartOk client,
        ClientMethod.TuneOk limits,
        boolean isBlocked,
        List<ChannelView> channels) {}
