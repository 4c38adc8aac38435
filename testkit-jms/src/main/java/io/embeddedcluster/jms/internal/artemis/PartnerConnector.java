package io.embeddedcluster.jms.internal.artemis;

import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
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

    private static final byte[] HANDSHAKE = "ARTEMIS".getBytes(StandardCharsets.US_ASCII);

    /** A type, a channel, and the time to live of the connection. */
    private static final int PING_BYTES = 1 + 2 * Long.BYTES;

    private static final int PING_LIMIT_MILLIS = 2_000;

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
                .map(caller -> caller.pair().partnerPort())
                .filter(ownNode -> answersPing(host, ownNode))
                .map(ownNode -> super.createConnection(onConnect, host, ownNode))
                .orElse(null);
    }

    /**
     * The own node accepts each connection, and resets it if the partner does not serve. The library misses such an early reset and waits
     * for seconds. So a first connection finds out whether the partner would refuse.
     */
    private static boolean answersPing(String host, int port) {
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(new InetSocketAddress(host, port), PING_LIMIT_MILLIS);
            probe.setSoTimeout(PING_LIMIT_MILLIS);
            probe.getOutputStream()
                    .write(ByteBuffer.allocate(HANDSHAKE.length + Integer.BYTES + PING_BYTES)
                            .put(HANDSHAKE)
                            .putInt(PING_BYTES)
                            .put(PacketImpl.PING)
                            .putLong(0)
                            .putLong(PING_LIMIT_MILLIS)
                            .array());
            return probe.getInputStream().read() >= 0;
        } catch (IOException refused) {
            return false;
        }
    }
}
