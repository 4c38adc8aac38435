package io.embeddedcluster.junit5.curator;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.Session;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;

@EmbeddedCluster(brokers = 0, quorum = 3)
class CutOffClientTest {

    @Test
    void anotherWorkerGetsTheLock(
            Cluster cluster, @ClientConfig("sessionTimeoutMs=1000") CuratorFramework worker, CuratorFramework other)
            throws Exception {
        worker.create().withMode(CreateMode.EPHEMERAL).forPath("/lock");
        Session session =
                cluster.session(worker.getZookeeperClient().getZooKeeper().getSessionId());

        Fault cutOff = session.hold();
        cluster.await().until("the session of the worker expires", () -> !session.isOpen());
        other.create().withMode(CreateMode.EPHEMERAL).forPath("/lock");

        assertThat(cutOff.timesFired()).isPositive();
    }
}
