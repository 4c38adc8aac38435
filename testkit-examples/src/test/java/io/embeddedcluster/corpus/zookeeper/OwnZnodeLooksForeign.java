package io.embeddedcluster.corpus.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;

/**
 * The application takes {@code NodeExists} for the claim of another client, although its own first try can have created the znode.
 *
 * @see <a href="https://github.com/apache/curator/issues/788">apache/curator#788</a>
 */
class OwnZnodeLooksForeign extends Coordinated {

    @ExploreTest
    void onlyWorkerClaimsEachJob(Cluster cluster) throws Exception {
        List<String> claimed = new ArrayList<>();
        try (CuratorFramework client = connect(cluster.quorumConnectString())) {
            for (String order : ORDERS) {
                try {
                    client.create().forPath("/" + order, "anna".getBytes(UTF_8));
                    claimed.add(order);
                } catch (KeeperException.NodeExistsException taken) {
                    if (!isWrong && new String(client.getData().forPath("/" + order), UTF_8).equals("anna")) {
                        claimed.add(order);
                    }
                }
            }
        }

        assertThat(claimed).isEqualTo(ORDERS);
    }
}
