package io.embeddedcluster.rocketmq.internal.config;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Ends the connection of a client that begins with TLS. A node has no keys, so its engine supplies this. */
@FunctionalInterface
public interface TlsRefusal {
    /**
     * Returns the receiver of all bytes of the client.
     *
     * @param goAway the answer for a client that speaks HTTP/2 after the handshake
     * @param send takes the bytes for the client
     * @param close ends the connection
     */
    Consumer<ByteBuffer> begin(ByteBuffer goAway, Consumer<ByteBuffer> send, Runnable close);
}
