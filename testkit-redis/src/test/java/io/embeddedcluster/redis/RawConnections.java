package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Connections on which a test writes requests as lines of text. */
final class RawConnections {

    private static final int TIMEOUT_MILLIS = 30_000;

    private RawConnections() {}

    static Socket to(ClusterNode node) throws IOException {
        HostAndPort address = HostAndPort.from(node.address());
        Socket socket = new Socket(address.getHost(), address.getPort());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    static Jedis jedis(ClusterNode node) {
        return new Jedis(
                HostAndPort.from(node.address()),
                DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_MILLIS).build());
    }

    static void send(Socket socket, String lines) throws IOException {
        socket.getOutputStream().write((lines + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Sends a request whose reply is {@code +PONG}, so that the server has accepted the connection afterwards. */
    static Socket accepted(ClusterNode node) throws IOException {
        Socket socket = to(node);
        send(socket, "PING");
        assertThat(socket.getInputStream().readNBytes(7)).asString().isEqualTo("+PONG\r\n");
        return socket;
    }
}
