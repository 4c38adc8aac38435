package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;

/** How long it takes from the start of a JVM until its client has used the servers once. */
interface FirstUse extends Measurement {

    /** Starts the servers, with all that the client needs. */
    default Servers start(Peer peer) throws Exception {
        return peer.start();
    }

    /** Uses the servers with a new client, and adds the time since the start of the JVM. */
    void use(Peer peer, Servers servers, Figures figures) throws Exception;

    @Override
    default void measure(Peer peer, Figures figures) throws Exception {
        use(peer, start(peer), figures);
    }
}
