package io.embeddedcluster.parity.wire;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** The servers for the clients of a scenario: a single server, or an ensemble. */
interface Servers extends Closeable {

    /** {@return the addresses: two followers and their leader, or a single server} */
    List<InetSocketAddress> addresses();

    /** Stops all servers except the first follower, and waits until it serves read-only clients. */
    default void leaveOne() throws IOException {
        throw new UnsupportedOperationException("one server alone always writes");
    }
}
