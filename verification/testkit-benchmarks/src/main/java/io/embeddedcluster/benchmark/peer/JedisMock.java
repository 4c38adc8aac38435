package io.embeddedcluster.benchmark.peer;

import com.github.fppt.jedismock.RedisServer;
import java.io.IOException;

/** One server of the project jedis-mock. */
final class JedisMock implements Servers {

    private final RedisServer server;

    JedisMock() throws IOException {
        this.server = RedisServer.newRedisServer();
        server.start();
    }

    @Override
    public String addresses() {
        return server.getHost() + ":" + server.getBindPort();
    }

    @Override
    public void close() throws IOException {
        server.stop();
    }
}
