package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.engine.process.ProcessNode;
import io.embeddedcluster.internal.engine.process.ServerProcess;
import io.embeddedcluster.internal.engine.real.ServerConfigs.Server;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.util.List;
import java.util.function.Consumer;

/**
 * The node in front of one Kafka server.
 *
 * <p>The other servers also have such nodes. So a connection between two servers uses the links between their nodes, and a test can disturb
 * it.
 */
final class ServerNode extends ProcessNode {

    private final Host host;

    private final Server server;
    private final List<Server> peers;
    private final ControllerNews news;
    private final RelayedExchanges exchanges;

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
        super(host, process, server.address().clients().process(), whenDead);
        this.host = host;

        this.server = server;
        this.peers = peers;
        this.news = news;
        this.exchanges = exchanges;
    }

    @Override
    protected void listenForProcess() {
        peers.forEach(peer -> host.network()
                .listen(
                        peer.address().peers().advertised(),
                        stream -> JoinedStreams.join(
                                stream,
                                handler -> host.network().connect(new NodeName(peer.name()), handler),
                                peer.isController() ? () -> news.arrived(host) : () -> {})));
        // A broker also calls itself, for example as the coordinator of a transaction. No link lies between.
        ServerAddress.Ports own = server.address().peers();
        host.network().listen(own.advertised(), stream -> JoinedStreams.join(stream, toProcess(own.process())));
        if (!server.isController()) {
            new EngineDoor(host, server.address().engine(), news).open();
        }
    }

    @Override
    protected StreamHandler acceptNode(Stream stream) {
        return JoinedStreams.join(stream, toProcess(server.address().peers().process()));
    }

    @Override
    protected StreamHandler acceptClient(Stream stream) {
        return relay(stream, new BrokerConversation(exchanges, stream.peer(), request -> {}));
    }
}
