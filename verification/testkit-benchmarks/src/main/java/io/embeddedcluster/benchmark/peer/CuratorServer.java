package io.embeddedcluster.benchmark.peer;

import java.io.IOException;
import org.apache.curator.test.TestingServer;

/** One ZooKeeper server, which Curator starts. */
final class CuratorServer implements Servers {

    private final TestingServer server;

    CuratorServer() throws Exception {
        this.server = new TestingServer(true);
    }

    @Override
    public String addresses() {
        return server.getConnectString();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
