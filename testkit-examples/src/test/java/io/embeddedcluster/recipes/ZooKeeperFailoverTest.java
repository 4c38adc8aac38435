package io.embeddedcluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.ReplicaSet;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 0, quorum = 3)
class ZooKeeperFailoverTest {

    @Test
    void sessionOutlivesTheLeader(Cluster cluster, CuratorFramework client) throws Exception {
        client.create().withMode(CreateMode.EPHEMERAL).forPath("/worker", "idle".getBytes(UTF_8));

        ReplicaSet ensemble = cluster.quorumReplicaSet();
        ClusterNode leader = ensemble.killLeader();
        ensemble.awaitLeaderOtherThan(leader);

        client.setData().forPath("/worker", "busy".getBytes(UTF_8)); // fails if the znode is gone
        assertThat(client.getData().forPath("/worker")).asString(UTF_8).isEqualTo("busy");
    }
}
// end::recipe[]
