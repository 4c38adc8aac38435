package io.embeddedcluster.zeromq.internal.wire;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import java.net.InetSocketAddress;

/** Passes each connection on to the socket that binds. */
public record LinkNode(Host host, InetSocketAddress binder) implements NodeProgram {
    /** At the edge, the name of a new connection. Its greeting waits for the verdict. */
    public static final String HANDSHAKE = "HANDSHAKE";

    /** At the edge, the name of a message to the socket that binds. A message from this socket is an {@code EdgeRequest.MESSAGE}. */
    public static final String SEND = "SEND";

    @Override
    public void start() {
        String address = binder.getAddress().getHostAddress();
        host.network()
                .listen(client -> JoinedStreams.join(
                        client, handler -> host.network().connect(address, binder.getPort(), handler)));
    }

    @Override
    public void shutdown(Runnable done) {
        done.run();
    }
}
