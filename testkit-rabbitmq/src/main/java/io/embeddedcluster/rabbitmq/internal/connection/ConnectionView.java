package io.embeddedcluster.rabbitmq.internal.connection;

import io.embeddedcluster.rabbitmq.internal.channel.ChannelView;
import io.embeddedcluster.rabbitmq.internal.channel.Login;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.List;

/**
 * An open connection at one moment. Threading: immutable.
 *
 * @param node the number of its node
 * @param peer as in {@code client 127.0.0.1:40112}
 * @param localAddress as {@code host:port}
 */
public record ConnectionView(
        int node,
        Login login,
        String peer,
        String localAddress,
        ClientMethod.StartOk client,
        ClientMethod.TuneOk limits,
        long openedWallMillis,
        boolean isBlocked,
        List<ChannelView> channels) {}
