package io.embeddedcluster;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.zookeeper.wire.ConnectRequest;
import io.embeddedcluster.internal.zookeeper.wire.JuteWriter;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.RequestHeader;
import io.embeddedcluster.internal.zookeeper.wire.SetWatchesRequest;
import io.embeddedcluster.support.SmallHeap;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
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

    @Test
    void tooManyWatchesGetAnErrorAndSpareTheBrokers() throws Exception {
        assertThat(SmallHeap.assertPasses(WatchFloodTestCase.class)).contains("remove watches, or raise -Xmx");
    }

    static class WatchFloodTestCase {

        private static final int LONG = 100_000;

        private final Cluster cluster = Cluster.builder().brokers(1).quorum(1).start();
        private ZooKeeper client;

        @BeforeEach
        void connect() throws IOException {
            client = new ZooKeeper(cluster.quorumConnectString(), 60_000, _ -> {});
        }

        @AfterEach
        void servesOn() throws Exception {
            try (cluster) {
                assertThat(client.exists("/", false)).isNotNull();
                client.close();
                cluster.check();
            }
        }

        @Test
        void leakedWatches() throws Exception {
            cluster.broker(1).shutdown();
            for (int length : List.of(LONG, 1_000, 0)) {
                assertRefused(() -> {
                    for (int number = 0; ; number++) {
                        client.exists(path(number, length), true);
                    }
                });
            }
            assertRefused(() -> client.getData("/zookeeper", true, null));
            assertRefused(() -> client.getChildren("/zookeeper", true));
            assertRefused(() -> client.addWatch("/zookeeper", AddWatchMode.PERSISTENT));
            assertRefused(() -> client.addWatch("/zookeeper", AddWatchMode.PERSISTENT_RECURSIVE));
            assertThat(client.exists(path(0, LONG), true)).isNull();

            cluster.broker(1).start();
            cluster.createTopic(TopicSpec.of("orders", 1, 1));

            client.removeAllWatches(path(0, LONG), WatcherType.Any, false);
            client.create(path(1, LONG), new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
            client.addWatch(path(0, LONG), AddWatchMode.PERSISTENT_RECURSIVE);
        }

        @Test
        void endlessWatchesOfAClientThatReconnects() throws Exception {
            InetSocketAddress server = new ConnectStringParser(cluster.quorumConnectString())
                    .getServerAddresses()
                    .getFirst();
            try (Socket socket = new Socket(server.getHostString(), server.getPort())) {
                JuteWriter greeting = new JuteWriter();
                new ConnectRequest(0, 0, 60_000, 0, new byte[16], false).write(greeting);
                exchange(socket, greeting);

                assertThatThrownBy(() -> {
                            for (int number = 0; ; number++) {
                                List<String> none = List.of();
                                JuteWriter out = new JuteWriter();
                                new RequestHeader(number + 1, OpCode.SET_WATCHES.code()).write(out);
                                new SetWatchesRequest(
                                                OpCode.SET_WATCHES,
                                                0,
                                                none,
                                                List.of(path(number, LONG)),
                                                none,
                                                none,
                                                none)
                                        .write(out);
                                exchange(socket, out);
                            }
                        })
                        .isInstanceOf(EOFException.class);
            }
            assertThat(client.exists(path(0, LONG), true)).isNull();
        }

        private static void exchange(Socket socket, JuteWriter request) throws IOException {
            Channels.newChannel(socket.getOutputStream()).write(request.toFrame());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(in.readInt());
        }

        private static String path(int number, int length) {
            return "/" + number + "x".repeat(length);
        }

        private static void assertRefused(ThrowingCallable request) {
            assertThatThrownBy(request).isInstanceOf(KeeperException.QuotaExceededException.class);
        }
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
