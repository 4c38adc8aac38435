package io.embeddedcluster;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.support.SmallHeap;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ZooKeeperFloodTest {

    @Test
    void tooMuchDataGetsAnErrorAndLeavesTheJvmAlive() throws Exception {
        assertThat(SmallHeap.assertPasses(FloodTestCase.class)).contains("or raise -Xmx");
    }

    static class FloodTestCase {

        private static final byte[] MEGABYTE = new byte[1_000_000];

        private final Cluster cluster = Cluster.builder().brokers(0).quorum(3).start();
        private ZooKeeper client;

        @BeforeEach
        void connect() throws IOException {
            client = new ZooKeeper(cluster.quorumConnectString(), 60_000, _ -> {});
        }

        @AfterEach
        void servesOnAndSurvivesARestart() throws Exception {
            try (cluster) {
                assertThat(client.exists("/", false)).isNotNull();
                client.close();
                QuorumNode leader = cluster.quorumLeader();
                leader.kill();
                leader.start();
                cluster.await().isRecovered();
                cluster.check();
            }
        }

        @Test
        void longZnodesWithoutWaiting() throws Exception {
            Set<Code> codes = ConcurrentHashMap.newKeySet();
            for (int i = 0; i < 300; i++) {
                client.create(
                        "/n" + i,
                        MEGABYTE,
                        OPEN_ACL_UNSAFE,
                        PERSISTENT,
                        (code, _, _, _) -> codes.add(Code.get(code)),
                        null);
                if (i % 30 == 29) {
                    client.exists("/", false); // or else the requests in the client would fill the heap
                }
            }
            cluster.await().until("the client has both answers", () -> codes.size() > 1);

            assertThat(codes).containsExactlyInAnyOrder(Code.OK, Code.QUOTAEXCEEDED);
            assertThatThrownBy(() -> create("/n0")).isInstanceOf(KeeperException.NodeExistsException.class);
            for (int i = 0; i < 50; i++) {
                client.setData("/n0", MEGABYTE, -1);
            }
            client.multi(
                    IntStream.range(0, 5).mapToObj(i -> Op.delete("/n" + i, -1)).toList());
            create("/again");
        }

        @Test
        void manyZnodes() {
            assertThatThrownBy(() -> {
                        for (int round = 0; round < 1_000; round++) {
                            String prefix = "/n" + round + "-";
                            List<Op> creations = IntStream.range(0, 2_000)
                                    .mapToObj(i -> Op.create(prefix + i, new byte[0], OPEN_ACL_UNSAFE, PERSISTENT))
                                    .toList();
                            client.multi(creations);
                        }
                    })
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
        }

        @Test
        void deepTree() throws Exception {
            String longest = "/d".repeat(400_000);
            assertThat(client.exists(longest, true)).isNull();
            assertThatThrownBy(() -> create(longest)).isInstanceOf(KeeperException.NoNodeException.class);

            assertThatThrownBy(() -> {
                        for (int depth = 1; depth < 100_000; depth++) {
                            create("/d".repeat(depth));
                        }
                    })
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
            assertThat(client.getAllChildrenNumber("/d")).isGreaterThan(1_000);
            assertThat(cluster.describe()).contains("more znodes");
        }

        private void create(String path) throws Exception {
            client.create(path, new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
        }
    }
}
