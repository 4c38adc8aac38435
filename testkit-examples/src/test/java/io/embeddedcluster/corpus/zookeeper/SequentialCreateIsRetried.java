package io.embeddedcluster.corpus.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;

/**
 * Curator repeats the creation of a sequential znode after a lost connection. The twin uses Curator's protection.
 *
 * @see <a href="https://github.com/Netflix/curator/issues/3">Netflix/curator#3</a>
 */
class SequentialCreateIsRetried extends Coordinated {

    @ExploreTest
    void eachJobIsQueuedOnce(Cluster cluster) throws Exception {
        try (CuratorFramework client = connect(cluster.quorumConnectString())) {
            for (String order : ORDERS) {
                untilCreated(() -> (isWrong
                                ? client.create().creatingParentsIfNeeded()
                                : client.create().creatingParentsIfNeeded().withProtection())
                        .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                        .forPath("/jobs/job-", order.getBytes(UTF_8)));
            }

            assertThat(client.getChildren().forPath("/jobs")).hasSameSizeAs(ORDERS);
        }
    }
}
