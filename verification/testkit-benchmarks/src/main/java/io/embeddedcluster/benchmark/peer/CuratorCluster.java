package io.embeddedcluster.benchmark.peer;

import java.io.IOException;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingCluster;

/** Three ZooKeeper servers, which Curator starts. */
final class CuratorCluster implements Servers {

    private final TestingCluster cluster = new TestingCluster(3);

    CuratorCluster() throws Exception {
        cluster.start();
    }

    @Override
    public String addresses() {
        return cluster.getConnectString();
    }

    @Override
    public void kill(int id) throws Exception {
        cluster.killServer(spec(id));
    }

    @Override
    public void restart(int id) throws Exception {
        cluster.restartServer(spec(id));
    }

    private InstanceSpec spec(int id) {
        return cluster.getServers().get(id).getInstanceSpec();
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
