package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;

/** How the clients of a row connect to the brokers. */
enum Transport {
    PLAINTEXT,
    TLS;

    Servers start(Peer peer) throws Exception {
        return this == TLS ? peer.startWithTls() : peer.start();
    }

    /** {@return the title of a figure that was measured with this transport} */
    String title(String title) {
        return this == TLS ? title + " with TLS" : title;
    }
}
