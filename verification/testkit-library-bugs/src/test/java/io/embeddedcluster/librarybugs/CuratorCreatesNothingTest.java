package io.embeddedcluster.librarybugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.World;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A protected create loses its request twice, and its retry policy allows 20 retries.
 *
 * <p>Before its second try, Curator looks for the znode of the first try. This search shares the retry loop of the create, and marks the loop as
 * complete. So a third try never comes, and the call returns without an exception.
 */
@Tag("soak")
@EmbeddedCluster(brokers = 0, quorum = 3)
class CuratorCreatesNothingTest {

    @Test
    void protectedCreateThatReturnsHasCreatedItsZnode(World world, Cluster cluster) throws Exception {
        try (CuratorFramework client =
                CuratorFrameworkFactory.newClient(cluster.quorumConnectString(), new RetryNTimes(20, 100))) {
            client.start();
            client.create().forPath("/jobs");
            world.faults().at("CREATE2 of znode /jobs/_c_#-job-").onCall(1).inject("lose-request");
            world.faults().at("CREATE2 of znode /jobs/_c_#-job-").onCall(2).inject("lose-request");

            String path = client.create()
                    .withProtection()
                    .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                    .forPath("/jobs/job-");

            assertThat(client.getChildren().forPath("/jobs"))
                    .as("the jobs, after the create has returned %s", path)
                    .hasSize(1);
        }
    }
}
