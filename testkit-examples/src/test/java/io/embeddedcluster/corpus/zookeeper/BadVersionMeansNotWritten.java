package io.embeddedcluster.corpus.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * The application takes a wrong version for the write of another client, although its own first try can have raised the version.
 *
 * @see <a href="https://github.com/apache/kafka/pull/5101">apache/kafka#5101</a>
 *     The report differs: a review comment, no incident.
 */
class BadVersionMeansNotWritten extends Coordinated {

    @ExploreTest
    void eachOrderIsListedOnce(Cluster cluster) throws Exception {
        try (CuratorFramework client = connect(cluster.quorumConnectString())) {
            client.create().idempotent().forPath("/orders", new byte[0]);
            for (String order : ORDERS) {
                append(client, order);
            }

            assertThat(new String(client.getData().forPath("/orders"), UTF_8)
                            .strip()
                            .split(" ", -1))
                    .containsExactlyElementsOf(ORDERS);
        }
    }

    private void append(CuratorFramework client, String order) throws Exception {
        Stat stat = new Stat();
        String list = new String(client.getData().storingStatIn(stat).forPath("/orders"), UTF_8);
        try {
            if (isWrong || !list.contains(order + " ")) {
                client.setData()
                        .withVersion(stat.getVersion())
                        .forPath("/orders", (list + order + " ").getBytes(UTF_8));
            }
        } catch (KeeperException.BadVersionException changed) {
            append(client, order);
        }
    }
}
