package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fixture.ZooKeeperSession;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/** The znodes that an exploration compares. */
class ZnodeValuesTest {

    @Test
    void onlyPersistentZnodesOfTheApplicationCount() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(1).topic("orders", 1).start()) {
            try (ZooKeeperSession session = ZooKeeperSession.of(cluster)) {
                create(session, "/config/shop", "open", CreateMode.PERSISTENT);
                create(session, "/jobs", "", CreateMode.CONTAINER);
                String first = create(session, "/jobs/job-", "coat", CreateMode.PERSISTENT_SEQUENTIAL);
                create(session, first + "/state", "done", CreateMode.PERSISTENT);
                create(session, "/jobs/job-", "hat", CreateMode.PERSISTENT_SEQUENTIAL);
                create(session, "/user-1234567890", "", CreateMode.PERSISTENT);
                create(session, "/leader", "me", CreateMode.EPHEMERAL);
                create(session, "/lease", "me", CreateMode.PERSISTENT_WITH_TTL);

                assertThat(ClusterParts.of(cluster).data().values())
                        .contains(Map.of(
                                new Place(Place.Kind.ZNODE, "/config/shop"), List.of("open"),
                                new Place(Place.Kind.ZNODE, "/jobs/job-#"), List.of("coat", "hat"),
                                new Place(Place.Kind.ZNODE, "/jobs/job-#/state"), List.of("done"),
                                new Place(Place.Kind.ZNODE, "/user-1234567890"), List.of("")));
            }
            cluster.quorum().forEach(ClusterNode::kill);
            assertThat(ClusterParts.of(cluster).data().values()).isEmpty();
        }
    }

    private static String create(ZooKeeperSession session, String path, String data, CreateMode mode) throws Exception {
        byte[] bytes = data.getBytes(StandardCharsets.UTF_8);
        return session.client()
                .create(path, bytes, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode, new Stat(), mode.isTTL() ? 600_000 : -1);
    }
}
