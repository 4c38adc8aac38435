package io.embeddedcluster.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Both ends of a connection on loopback. */
record Connection(SocketChannel client, SocketChannel server) implements AutoCloseable {

    static ServerSocketChannel listen() throws IOException {
        return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    static Connection open() throws IOException {
        try (ServerSocketChannel listener = listen()) {
            return new Connection(SocketChannel.open(listener.getLocalAddress()), listener.accept());
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.close();
    }
}
