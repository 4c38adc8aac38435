package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.engine.process.ProcessNode;
import io.embeddedcluster.internal.engine.process.ProcessNodes;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.redis.internal.node.RedisNode;
import io.embeddedcluster.redis.internal.sentinel.SentinelSpec;
import java.util.List;

// Reference redis#real-servers: The testkit's proxy in front of each server handles TLS, so the real server sees plain
// connections.
/** The node in front of one real Redis server. Threading: the event loop of the node. */
final class RealServerNode extends ProcessNode {

    private final Host host;
    private final ServerPorts own;
    private final List<ServerPorts> servers;
    private final SentinelSpec sentinels;

    private final RedisNode commands;

    RealServerNode(
            Host host, ProcessNodes processes, ServerPorts own, List<ServerPorts> servers, SentinelSpec sentinels) {
        super(host, processes.process(own.name()), own.process(), reason -> processes.died(own.name(), reason));
        this.host = host;
        this.own = own;
        this.servers = servers;
        this.sentinels = sentinels;
        this.commands = RedisRelay.commands(host);
    }

    @Override
    protected void listenForProcess() {
        if (own.isSentinel()) {
            new SentinelPeriods(sentinels, host.timers(), toProcess(own.process()));
        }
        for (ServerPorts peer : servers) {
            if (!peer.equals(own)) {
                Network.StreamAcceptor toPeer = stream ->
                        JoinedStreams.join(stream, handler -> host.network().connect(peer.name(), handler));
                host.network().listen(peer.announced(), toPeer);
                host.network().listen(peer.announcedBus(), toPeer);
            }
        }
    }

    @Override
    protected StreamHandler acceptNode(Stream stream) {
        return JoinedStreams.joinByFirstBytes(
                stream, bytes -> toProcess(Callers.isOfBus(bytes) ? own.processBus() : own.process()));
    }

    @Override
    protected StreamHandler acceptClient(Stream stream) {
        return relay(
                stream,
                new RedisConversation(
                        stream.peer(), commands::subjects, PortTranslation.of(servers), own.isSentinel()));
    }
}
