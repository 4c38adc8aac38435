package io.embeddedcluster.jms.internal.artemis;

import io.netty.channel.ChannelFuture;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnection;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnector;
import org.apache.activemq.artemis.spi.core.remoting.BaseConnectionLifeCycleListener;
import org.apache.activemq.artemis.spi.core.remoting.BufferHandler;
import org.apache.activemq.artemis.spi.core.remoting.ClientProtocolManager;
import org.jspecify.annotations.Nullable;

/**
 * Opens each connection of a broker to its partner through the broker's own node, so that it uses the link between the two nodes.
 *
 * <p>A broker advertises one address to clients and to its partner, with the name of a connector factory that the clients must have, too.
 * So no setting can separate the two, and the class loader puts this class in the place of its superclass in the library's factory.
 */
public final class PartnerConnector extends NettyConnector {

    /** Has the parameters that the library's factory passes. */
    public PartnerConnector(
            Map<String, Object> configuration,
            BufferHandler handler,
            BaseConnectionLifeCycleListener<?> listener,
            Executor closeExecutor,
            Executor threadPool,
            ScheduledExecutorService scheduledPool,
            ClientProtocolManager protocol,
            boolean isServer) {
        super(portable(configuration), handler, listener, closeExecutor, threadPool, scheduledPool, protocol, isServer);
    }

    private static Map<String, Object> portable(Map<String, Object> configuration) {
        Map<String, Object> changed = new HashMap<>(configuration);
        changed.putAll(Map.of("useEpoll", false, "useKQueue", false, "remotingThreads", 2));
        return changed;
    }

    @Override
    public @Nullable NettyConnection createConnection(Consumer<ChannelFuture> onConnect, String host, int port) {
        return Replica.partnerOf(port)
                .map(caller ->
                        super.createConnection(onConnect, host, caller.pair().partnerPort()))
                .orElse(null);
    }
}
