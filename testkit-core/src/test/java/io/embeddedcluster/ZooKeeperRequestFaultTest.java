package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.fault.SeenRequest;
import io.embeddedcluster.fault.ZooKeeperError;
import io.embeddedcluster.fault.ZooKeeperRequest;
import io.embeddedcluster.fault.kafka.Faults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Faults that affect single requests of ZooKeeper's client, or their responses. */
@Timeout(60)
class ZooKeeperRequestFaultTest {

    private static Cluster cluster;
    private static ZooKeeper client;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.builder().brokers(1).quorum(1).start();
        CountDownLatch connected = new CountDownLatch(1);
        client = new ZooKeeper(cluster.quorumConnectString(), 20_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        assertThat(connected.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @AfterAll
    static void close() throws Exception {
        client.close();
        cluster.close();
    }

    @AfterEach
    void heal() {
        cluster.faults().heal();
        await().until(() -> client.getState().isConnected());
    }

    private static void create(String path) throws Exception {
        client.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Asks when the client is connected again. */
    private static boolean isThere(String path) {
        return await().ignoreExceptionsInstanceOf(KeeperException.ConnectionLossException.class)
                .until(() -> Optional.ofNullable(client.exists(path, false)), found -> true)
                .isPresent();
    }

    /** The case that every recipe has to handle: the znode exists, but the client does not know it. */
    @Test
    void aConnectionIsLostAfterTheCommit() throws Exception {
        Fault lost = cluster.faults()
                .onEveryQuorumNode()
                .request(ZooKeeperRequest.CREATE)
                .path("/after")
                .once()
                .loseAnswer();

        create("/other");
        assertThatThrownBy(() -> create("/after")).isInstanceOf(KeeperException.ConnectionLossException.class);

        assertThat(lost.timesFired()).isOne();
        assertThat(isThere("/after")).isTrue();
    }

    @Test
    void aConnectionIsLostBeforeTheCommit() throws Exception {
        cluster.faults()
                .on(cluster.quorumNode(1))
                .request(ZooKeeperRequest.CREATE)
                .session(client.getSessionId())
                .once()
                .loseRequest();

        assertThatThrownBy(() -> create("/before")).isInstanceOf(KeeperException.ConnectionLossException.class);
        assertThat(isThere("/before")).isFalse();
    }

    @Test
    void requestsAreLateAndRefused() throws Exception {
        Faults faults = cluster.faults();
        create("/parent");
        create("/parent/child");
        try (Fault slow = faults.onEveryQuorumNode()
                .request(ZooKeeperRequest.GET_DATA)
                .path("/parent")
                .delayResponse(Duration.ofMillis(100))) {
            long begin = System.nanoTime();
            client.getData("/parent/child", false, null);
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
            assertThat(slow.timesFired()).isOne();
        }
        faults.onEveryQuorumNode().request(ZooKeeperRequest.GET_CHILDREN).once().answer(ZooKeeperError.NO_AUTH);
        assertThatThrownBy(() -> client.getChildren("/parent", false))
                .isInstanceOf(KeeperException.NoAuthException.class);
        assertThat(client.getChildren("/parent", false)).isEqualTo(List.of("child"));
    }

    @Test
    void aHeldRequestAlsoHoldsLaterOnes() throws Exception {
        create("/held");
        Fault held = cluster.faults()
                .onEveryQuorumNode()
                .request(ZooKeeperRequest.GET_DATA)
                .path("/held")
                .hold();
        List<String> answered = new CopyOnWriteArrayList<>();
        client.getData("/held", false, (code, path, context, data, stat) -> answered.add(path), null);
        client.exists("/behind", false, (code, path, context, stat) -> answered.add(path), null);
        await().until(() -> held.timesFired() == 1);
        assertThat(answered).isEmpty();

        held.close();
        await().until(() -> answered.equals(List.of("/held", "/behind")));
    }

    @Test
    void aSessionBeginsWhenItsRequestIsLetGo() throws Exception {
        Fault held = cluster.faults()
                .onEveryQuorumNode()
                .request(ZooKeeperRequest.CONNECT)
                .hold();
        ZooKeeper late = new ZooKeeper(cluster.quorumConnectString(), 20_000, event -> {});
        try {
            await().until(() -> held.timesFired() == 1);
            assertThat(late.getState().isConnected()).isFalse();
            held.close();
            await().until(() -> late.getState().isConnected());
        } finally {
            late.close();
        }
    }

    @Test
    void allRequestsAreRecordedIncludingLostOnes() throws Exception {
        Faults faults = cluster.faults();
        faults.onEveryQuorumNode()
                .request(ZooKeeperRequest.EXISTS)
                .path("/lost")
                .once()
                .loseRequest();
        try (RequestLog log =
                faults.onEveryQuorumNode().request(ZooKeeperRequest.EXISTS).record()) {
            client.exists("/seen", false);
            assertThatThrownBy(() -> client.exists("/lost", false))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);

            assertThat(log.requests())
                    .extracting(SeenRequest::node, SeenRequest::request, SeenRequest::subjects)
                    .containsExactly(
                            tuple("quorum-1", "EXISTS", List.of("/seen")),
                            tuple("quorum-1", "EXISTS", List.of("/lost")));
            assertThat(log.timesFired()).isEqualTo(2);
        }
    }

    @Test
    void brokersAreNoClientsAndEachKindOfNodeHasItsOwnRequests() {
        Faults faults = cluster.faults();
        try (Fault fault =
                faults.onEveryQuorumNode().request(ZooKeeperRequest.CREATE).answer(ZooKeeperError.SYSTEM_ERROR)) {
            cluster.createTopic(TopicSpec.of("orders", 1, 1));
            assertThat(fault.timesFired()).isZero();
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> faults.on(cluster.quorumNode(1)).request(KafkaRequest.PRODUCE))
                .withMessage("quorum-1 is not a broker");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> faults.on(cluster.broker(1)).request(ZooKeeperRequest.CREATE))
                .withMessage("broker-1 is not a quorum node");
    }
}
