package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.passage.Passage;

/** A request or a reply at the edge of a quorum node. Threading: the node's event loop. */
abstract class ClientPassage extends Passage {

    final ClientConnection client;

    ClientPassage(Host host, ClientConnection client) {
        super(host);
        this.client = client;
    }

    /** Continues after a delay or a hold, on a connection that is still open. */
    abstract void resume();

    @Override
    protected final void goOn() {
        client.unlessClosed(this::resume);
    }

    @Override
    protected final void onDisconnect(Runnable task) {
        client.onDisconnect(task);
    }

    @Override
    protected final void reset() {
        client.reset();
    }

    @Override
    protected final void close(String reason) {
        client.close(reason);
    }
}
