package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.engine.real.ServerConfigs.Server;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The node in front of one server process. It accepts clients when the process does, and passes all connections on: from clients to the
 * process, from the process to other servers, and from other servers to the process.
 *
 * <p>The other servers also have such nodes. So a connection between two servers uses the links between their nodes, and a test can disturb
 * it.
 */
final class ServerNode implements NodeProgram {

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    private final Host host;
    private final ServerProcess process;
    private final Server server;
    private final List<Server> peers;
    private final ControllerNews news;
    private final RelayedExchanges exchanges;
    private final Consumer<String> whenDead;
    private boolean isReady;

    /**
     * Makes the node.
     *
     * @param peers the other servers
     * @param news of this cluster
     * @param exchanges observes what passes between clients and the process
     * @param whenDead receives the reason if the process ends without an order
     */
    ServerNode(
            Host host,
            ServerProcess process,
            Server server,
            List<Server> peers,
            ControllerNews news,
            RelayedExchanges exchanges,
            Consumer<String> whenDead) {
        this.host = host;
        this.process = process;
        this.server = server;
        this.peers = peers;
        this.news = news;
        this.exchanges = exchanges;
        this.whenDead = whenDead;
    }

    @Override
    public void start() {
        peers.forEach(peer -> host.network()
                .listen(
                        peer.address().peers().advertised(),
                        stream -> JoinedStreams.join(
                                stream,
                                handler -> host.network().connect(new NodeName(peer.name()), handler),
                                peer.isController() ? () -> news.arrived(host) : () -> {})));
        // A broker also calls itself, for example as the coordinator of a transaction. No link lies between.
        ServerAddress.Ports own = server.address().peers();
        host.network().listen(own.advertised(), stream -> JoinedStreams.join(stream, toProcess(own)));
        if (!server.isController()) {
            new EngineDoor(host, server.address().engine(), news).open();
        }
        process.start(whenDead);
        probe();
    }

    /** Accepts connections as soon as the process does. Until then, clients and other servers are refused or wait. */
    private void probe() {
        Probe probe = new Probe();
        probe.stream = host.network()
                .connect(LiveNodes.ADDRESS, server.address().clients().process(), probe);
    }

    boolean isReady() {
        return isReady;
    }

    private Function<StreamHandler, Stream> toProcess(ServerAddress.Ports ports) {
        return handler -> host.network().connect(LiveNodes.ADDRESS, ports.process(), handler);
    }

    private StreamHandler accept(Stream stream) {
        return stream.isInternal()
                ? JoinedStreams.join(stream, toProcess(server.address().peers()))
                : new RelayedClient(
                        host, exchanges, stream, toProcess(server.address().clients()));
    }

    @Override
    public void shutdown(Runnable done) {
        process.stop(() -> host.execute(done));
    }

    @Override
    public void paused() {
        process.pause();
    }

    @Override
    public void resumed() {
        process.resume();
    }

    @Override
    public void ended() {
        process.kill();
    }

    /** Finds out whether the process accepts connections. */
    private final class Probe implements StreamHandler {

        private @Nullable Stream stream;

        @Override
        public void onOpen() {
            if (stream != null) {
                stream.close();
            }
            isReady = true;
            host.network().listen(ServerNode.this::accept);
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            // A Kafka server does not speak first.
        }

        @Override
        public void onClosed(String reason) {
            if (!isReady) {
                host.timers().schedule(PROBE_INTERVAL, ServerNode.this::probe);
            }
        }
    }
}
