package io.embeddedcluster.junit5.curator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.Session;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the connection states that Curator reports when a test disturbs its session. */
@EmbeddedCluster(brokers = 0, quorum = 3)
@Tag("slow")
class ConnectionStatesTest {

    /** The states that a client has reported, in order. The state of the first connection is left out, because it may come late. */
    private static final class States {

        private final List<ConnectionState> told = new CopyOnWriteArrayList<>();

        static States of(CuratorFramework client) {
            States states = new States();
            client.getConnectionStateListenable().addListener((same, state) -> {
                if (state != ConnectionState.CONNECTED) {
                    states.told.add(state);
                }
            });
            return states;
        }

        void await(Cluster cluster, ConnectionState... expected) {
            await(cluster, List.of(expected).toString(), () -> told.equals(List.of(expected)));
        }

        /**
         * Waits until Curator has lost an unreachable session and has a new one. Curator may report both several times, but always the loss
         * first, and no other state.
         */
        void awaitLoss(Cluster cluster, int leastTimes) {
            await(cluster, "a loss " + leastTimes + " times or more", () -> {
                List<ConnectionState> expected = new ArrayList<>(List.of(ConnectionState.SUSPENDED));
                while (expected.size() < told.size() || expected.size() <= 2 * leastTimes) {
                    expected.addAll(List.of(ConnectionState.LOST, ConnectionState.RECONNECTED));
                }
                return told.equals(expected);
            });
        }

        private void await(Cluster cluster, String what, BooleanSupplier isTold) {
            try {
                cluster.await().until("Curator has told " + what, isTold);
            } catch (ClusterStateException late) {
                throw new AssertionError("Curator has told " + told, late);
            }
        }
    }

    /** Creates two clients. The second client connects before Curator reports that the session of the first client has ended. */
    private record FasterSessions(CountDownLatch connected) implements ZookeeperFactory {

        @Override
        @SuppressWarnings("try") // ZooKeeper declares that close() can be interrupted
        public ZooKeeper newZooKeeper(String connect, int timeoutMillis, Watcher watcher, boolean readOnly)
                throws Exception {
            Thread maker = Thread.currentThread();
            return new ZooKeeper(connect, timeoutMillis, watcher, readOnly) {

                // Curator calls this method between these two steps, on the event thread of the first client. So this
                // method creates the
                // second client.
                @Override
                public long getSessionId() {
                    if (Thread.currentThread() == maker && maker.getName().endsWith("-EventThread")) {
                        awaitConnected();
                    }
                    return super.getSessionId();
                }
            };
        }

        private void awaitConnected() {
            try {
                assertThat(connected.await(20, TimeUnit.SECONDS))
                        .as("the next session has begun within 20 s")
                        .isTrue();
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static Session session(Cluster cluster, CuratorFramework client) throws Exception {
        return cluster.session(client.getZookeeperClient().getZooKeeper().getSessionId());
    }

    @Test
    void disconnectedClientIsSuspendedAndReconnected(Cluster cluster, CuratorFramework curator) throws Exception {
        States states = States.of(curator);
        Session session = session(cluster, curator);
        session.disconnect();
        states.await(cluster, ConnectionState.SUSPENDED, ConnectionState.RECONNECTED);
        assertThat(session(cluster, curator)).isEqualTo(session);
    }

    @Test
    void movedClientIsSuspendedAndReconnectedOnAnotherServer(Cluster cluster, CuratorFramework curator)
            throws Exception {
        States states = States.of(curator);
        Session session = session(cluster, curator);
        QuorumNode from = session.server().orElseThrow();
        QuorumNode target = cluster.quorum().stream()
                .filter(node -> !node.equals(from))
                .findFirst()
                .orElseThrow();
        session.moveTo(target);
        states.await(cluster, ConnectionState.SUSPENDED, ConnectionState.RECONNECTED);
        assertThat(session.server()).contains(target);
    }

    @Test
    void expiredSessionIsLostAndReplaced(Cluster cluster, CuratorFramework curator) throws Exception {
        curator.create().withMode(CreateMode.EPHEMERAL).forPath("/gone");
        States states = States.of(curator);
        Session session = session(cluster, curator);
        session.expire();
        cluster.await()
                .until(
                        "Curator has told of the loss and of the new session",
                        () -> states.told.contains(ConnectionState.LOST)
                                && states.told.get(states.told.size() - 1) == ConnectionState.RECONNECTED);
        assertThat(session(cluster, curator)).isNotEqualTo(session);
        assertThat(curator.checkExists().forPath("/gone")).isNull();
    }

    /** Curator gives up an unreachable session and starts a new one, which the hold does not affect. */
    @Test
    void heldClientIsSuspendedThenLostAndGetsAnotherSession(
            Cluster cluster, @ClientConfig("sessionTimeoutMs=900") CuratorFramework curator) throws Exception {
        holdUntilLost(cluster, curator, States.of(curator), 1);
    }

    /**
     * Curator starts the next session before it reports the loss of the previous one (CURATOR-525). In this test, the next session always
     * wins this race. By then, Curator has already reported the loss and the new session, and it reports both again.
     */
    @Test
    void lossIsToldAgainIfTheNextSessionIsFaster(Cluster cluster) throws Exception {
        CountDownLatch reconnected = new CountDownLatch(1);
        try (CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(cluster.quorumConnectString())
                .sessionTimeoutMs(900)
                .retryPolicy(new RetryOneTime(100))
                .zookeeperFactory(new FasterSessions(reconnected))
                .build()) {
            States states = States.of(curator);
            curator.getConnectionStateListenable().addListener((same, state) -> {
                if (state == ConnectionState.RECONNECTED) {
                    reconnected.countDown();
                }
            });
            curator.start();
            curator.blockUntilConnected();
            holdUntilLost(cluster, curator, states, 2);
        }
    }

    private static void holdUntilLost(Cluster cluster, CuratorFramework curator, States states, int leastTimes)
            throws Exception {
        Session session = session(cluster, curator);
        try (Fault hold = session.hold()) {
            states.awaitLoss(cluster, leastTimes);
            cluster.await().atMost(Duration.ofSeconds(20)).until("the session is over", () -> !session.isOpen());
            assertThat(hold.timesFired()).isPositive();
            assertThat(session(cluster, curator)).isNotEqualTo(session);
        }
    }

    /**
     * A disconnected client does not know that it has lost its lock. Other systems can only recognize this by a token that the client
     * sends.
     */
    @Test
    void holderThatLostItsSessionIsFencedByItsTransactionId(
            Cluster cluster, CuratorFramework first, CuratorFramework second) throws Exception {
        Lock held = Lock.of(first);
        Session session = session(cluster, first);
        Fault outOfReach = session.hold();
        session.expire();

        Lock successor = Lock.of(second);

        assertThat(held.mutex.isAcquiredInThisProcess())
                .as("the first one still believes")
                .isTrue();
        assertThat(successor.token).isGreaterThan(held.token);
        successor.mutex.release();
        outOfReach.close();
    }

    /** A lock, and the id of the transaction that granted it. */
    private record Lock(InterProcessMutex mutex, long token) {

        static Lock of(CuratorFramework client) throws Exception {
            InterProcessMutex mutex = new InterProcessMutex(client, "/fenced");
            mutex.acquire();
            String node = mutex.getParticipantNodes().iterator().next();
            client.setData().forPath(node, "token".getBytes(UTF_8));
            return new Lock(mutex, client.checkExists().forPath(node).getCzxid());
        }
    }
}
