package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.engine.process.ProcessNode;
import io.embeddedcluster.internal.engine.process.ProcessNodes;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;

/** The node of the testkit in front of the process of one real node. Threading: the event loop of the node. */
final class RealNode extends ProcessNode {

    private final Host host;
    private final NodePorts own;
    private final QueueAccounts accounts;

    /**
     * A node without data first sets up its store of metadata alone, and then calls the other nodes to join them. After a wipe, their
     * leader still takes it for a follower, and must not reach it earlier. Observed with 4.2.5: the boot can end with
     * {@code {incompatible_feature_flags,timeout}}.
     */
    private boolean mustCallFirst;

    RealNode(Host host, ProcessNodes processes, NodePorts own, QueueAccounts accounts, boolean isWiped) {
        super(host, processes.process(own.name()), own.agent(), reason -> processes.died(own.name(), reason));
        this.host = host;
        this.own = own;
        this.accounts = accounts;
        this.mustCallFirst = isWiped;
    }

    // Reference rabbitmq#real-nodes: a restart | A real node is still booting when its `start()` returns. So after a
    // restart, call `await().isRecovered()` on your `RabbitCluster`
    /** The boot of a node needs a majority of the cluster. */
    @Override
    protected boolean startsWithOtherServers() {
        return true;
    }

    @Override
    protected void listenForProcess() {
        host.network().listen(own.mapper(), new PortMapper(own)::accept);
        own.relays().forEach((peer, port) -> host.network().listen(port, stream -> call(peer, stream)));
    }

    private StreamHandler call(NodeName peer, Stream stream) {
        mustCallFirst = false;
        return JoinedStreams.join(stream, handler -> host.network().connect(peer, handler));
    }

    @Override
    protected StreamHandler acceptNode(Stream stream) {
        return mustCallFirst ? refuse(stream) : JoinedStreams.join(stream, toProcess(own.distribution()));
    }

    // Reference rabbitmq#real-nodes: a node that is booting | Clients get a connection reset. If you call
    // `RabbitCluster.await()` meanwhile, it waits up to two minutes longer than usual
    // Reference rabbitmq#real-nodes: TLS | the testkit's proxy in front of each node handles TLS. So the management API
    // shows the connections without TLS
    /** A client must try another node while this node boots. */
    @Override
    protected StreamHandler acceptClient(Stream stream) {
        return isBooting() ? refuse(stream) : new RelayedConnection(host, stream, toProcess(own.amqp()), accounts);
    }

    private static StreamHandler refuse(Stream stream) {
        stream.reset();
        return new Refused();
    }

    private record Refused() implements StreamHandler {
        @Override
        public void onBytes(ByteBuffer bytes) {}

        @Override
        public void onClosed(String reason) {}
    }
}
