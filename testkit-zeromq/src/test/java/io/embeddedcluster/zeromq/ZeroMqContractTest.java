package io.embeddedcluster.zeromq;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.NodeInjector;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.zeromq.internal.wire.LinkNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** The contract of all systems, with a REQ socket and a REP socket of JeroMQ. */
@Tag("slow")
class ZeroMqContractTest extends SystemContract<ZeroMqLink> {

    private static final int TIMEOUT_MILLIS = 200;

    @Override
    protected ZeroMqLink start() {
        return ZeroMq.start("list", "", 0, 0);
    }

    @Override
    protected boolean hasServers() {
        return false;
    }

    @Override
    protected Optional<ReplicaSet> replicaSet(ZeroMqLink link) {
        return Optional.empty();
    }

    @Override
    protected ClusterNode receiver(ZeroMqLink link) {
        return link.nodes().get(0);
    }

    @Override
    protected RequestFaults<?> appends(ZeroMqLink link, ClusterNode node) {
        ClusterParts parts = ClusterParts.of(link);
        return new RequestInjector.Plain(new NodeInjector(parts.engine(), parts.active(), Set.of(node.name()))
                .requests(LinkNode.SEND, Set.of(LinkNode.SEND)));
    }

    @Override
    protected Fault doubleOneAppend(ZeroMqLink link, ClusterNode node) {
        return link.faults().message().once().duplicate();
    }

    @Override
    protected Client connect(ZeroMqLink link) {
        return new BothEnds(link);
    }

    private static final class BothEnds implements Client {

        private final ZContext context = new ZContext();
        private final List<String> stored = new CopyOnWriteArrayList<>();
        private final String endpoint;
        private final Thread server;
        private volatile boolean isOpen = true;
        private ZMQ.Socket requests;

        BothEnds(ZeroMqLink link) {
            ZMQ.Socket replies = open(SocketType.REP);
            replies.bind(link.boundEndpoint());
            endpoint = link.endpoint();
            server = new Thread(() -> serve(replies), "list");
            server.start();
        }

        private ZMQ.Socket open(SocketType type) {
            ZMQ.Socket socket = context.createSocket(type);
            socket.setReceiveTimeOut(TIMEOUT_MILLIS);
            socket.setSendTimeOut(TIMEOUT_MILLIS);
            return socket;
        }

        private void serve(ZMQ.Socket replies) {
            while (isOpen) {
                String value = replies.recvStr();
                if (value != null) {
                    stored.add(value);
                    replies.send("stored");
                }
            }
        }

        @Override
        public boolean append(String value) {
            if (requests == null) {
                requests = open(SocketType.REQ);
                requests.connect(endpoint);
            }
            if (requests.send(value) && requests.recvStr() != null) {
                return true;
            }
            requests.close();
            requests = null;
            return false;
        }

        @Override
        public List<String> stored() {
            return List.copyOf(stored);
        }

        @Override
        public void close() {
            isOpen = false;
            try (context) {
                server.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
